# NetworkPolicies that restrict incoming connections to the release's pods.
when: global.networkPolicies.enabled
