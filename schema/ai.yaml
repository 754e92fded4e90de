# Accepted only at its defaults, so that a full copy of the official chart's values passes validation.
since: "2.1"
not_built: true
doNotSuggest: true
description: Gateways and agents that connect language models with services in the mesh.
type: object
default: {
    "enabled": false,
    "inferenceModel": {
      "defaults": {
        "interceptorPort": 21101,
        "inferencePath": "/v1",
        "inferenceProtocol": "openai",
        "resources": {
          "requests": {
            "memory": "256Mi",
            "cpu": "500m"
          },
          "limits": {
            "memory": "512Mi",
            "cpu": "1000m"
          }
        }
      }
    },
    "mcpServer": {
      "image": "hashicorp/consul-mcp-gateway:2.1.0",
      "defaults": {
        "interceptorPort": 21102,
        "transport": "streamable-http",
        "path": "/mcp",
        "protocolVersion": "2025-03-26",
        "resources": {
          "requests": {
            "memory": "128Mi",
            "cpu": "250m"
          },
          "limits": {
            "memory": "256Mi",
            "cpu": "500m"
          }
        }
      }
    },
    "inferenceGateway": {
      "enabled": false,
      "image": "hashicorp/consul-inference-gateway:2.1.0",
      "defaults": {
        "replicas": 1,
        "service": {
          "type": "ClusterIP",
          "ports": [
            {
              "port": 8443
            }
          ]
        },
        "resources": {
          "requests": {
            "memory": "128Mi",
            "cpu": "250m"
          },
          "limits": {
            "memory": "256Mi",
            "cpu": "500m"
          }
        }
      },
      "gateways": []
    },
    "agent": {
      "image": "hashicorp/consul-mcp-sc:2.1.0-rc1",
      "defaults": {
        "interceptorPort": 21101,
        "mcpPort": 15101,
        "hitl": {
          "port": 16101,
          "approvalTimeout": "60s"
        },
        "resources": {
          "requests": {
            "memory": "128Mi",
            "cpu": "250m"
          },
          "limits": {
            "memory": "256Mi",
            "cpu": "500m"
          }
        }
      }
    }
  }
