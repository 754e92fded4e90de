apiVersion: v1
kind: Pod
metadata:
  name: consul-test-servers
  namespace: "{{ .Release.Namespace }}"
  labels:
    app: "{{ include "consul.name" . }}"
    chart: consul-helm
    heritage: "{{ .Release.Service }}"
    release: "{{ .Release.Name }}"
    component: test
  annotations:
    helm.sh/hook: test
    consul.hashicorp.com/connect-inject: "false"
spec:
  restartPolicy: Never
  containers:
  - name: test-servers
    image: hashicorp/consul:2.1.1
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
      runAsUser: 100
    env:
    - name: REPLICAS
      value: "3"
    - name: SERVER
      value: consul-server
    - name: DOMAIN
      value: "consul-server.{{ .Release.Namespace }}.svc"
    - name: SCHEME
      value: http
    - name: PORT
      value: "8500"
    - name: CERTIFICATE_NAME
      value: server.dc1.consul
    command:
    - /bin/sh
    - "-ec"
    - |
      # these two questions need no token
      ask() {
        curl --silent --show-error --fail --max-time 10 --connect-to "::$1:$PORT" \
          "$SCHEME://${CERTIFICATE_NAME:-$1}:$PORT/v1/status/$2"
      }
      ADDRESSES=""
      for NUMBER in $(seq 0 $((REPLICAS - 1))); do
        ADDRESSES="$ADDRESSES $SERVER-$NUMBER.$DOMAIN"
      done
      EXPECTED=$(echo "$ADDRESSES" | wc -w)
      for SERVER in $ADDRESSES; do
        LEADER=$(ask "$SERVER" leader)
        PEERS=$(ask "$SERVER" peers)
        COUNT=$(echo "$PEERS" | grep -o '"[^"]*"' | wc -l)
        echo "$SERVER: the leader is $LEADER, and there are $COUNT servers"
        if [ "$LEADER" = '""' ] || [ "$COUNT" -lt "$EXPECTED" ]; then
          echo "Failed: there must be a leader and at least $EXPECTED servers" >&2
          exit 1
        fi
      done
    resources:
      requests:
        cpu: "50m"
        memory: "50Mi"
      limits:
        cpu: "50m"
        memory: "50Mi"
