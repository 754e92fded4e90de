# Changes that no value can express:
# chartgen build -f examples/quickstart.yaml --patches examples/patches/patches.yaml
patches:
  - kind: StatefulSet
    name: server
    merge:
      spec:
        template:
          spec:
            runtimeClassName: gvisor
            containers:
              - name: consul
                env:
                  - name: GOMAXPROCS
                    value: "2"
  - kind: Deployment
    name: connect-injector
    json:
      - {op: add, path: /spec/template/metadata/annotations/team, value: platform}
