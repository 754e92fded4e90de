# A pre-delete hook that saves the release's custom resources and removes their finalizers, so that the CRDs can be
# deleted.
when: values.connectInject.enabled
