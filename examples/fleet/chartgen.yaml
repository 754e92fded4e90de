# The charts of a repository with a layer for all clusters, one for each region and one for each cluster. `chartgen check`
# and `chartgen build`, run in this directory without arguments, process all charts (docs/reference/build-file.md).
defaults:
  kubeVersion: "1.36"
  values:
    - base.yaml

charts:
  # a chart for each file in clusters/<region>/
  - name: consul-{cluster}
    values:
      - regions/{region}.yaml
      - clusters/{region}/{cluster}.yaml
    set:
      global.datacenter: "{cluster}"
