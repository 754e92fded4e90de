# PodMonitors that tell the Prometheus Operator how to scrape each component.
when: global.metrics.podMonitors.enabled
