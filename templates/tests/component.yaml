# The pods for `helm test`: one queries the agent on its node, and one queries the servers.
when: values.tests.enabled
files:
  test-runner: tests/test-runner.yaml
  test-servers: tests/test-servers.yaml
