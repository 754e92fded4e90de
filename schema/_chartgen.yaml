# The schema of `chartgen.yaml`. `make generate` compiles it to schema/chartgen.schema.json for chartgen and editors.
# Each key of a chart is a field of `Build` in chartgen/project/build.py.
title: chartgen build file
description: The charts in a repository, their values files, and the findings to report.
type: object
additionalProperties: false
patternProperties:
  ^x-:
    description: An extension key for YAML anchors. chartgen ignores it.
properties:
  charts:
    description: The charts in this repository. `chartgen build` and `chartgen check` use this list by default.
    type: [array, "null"]
    items:
      description: >-
        A chart. If a values path contains variables, such as `clusters/{cluster}.yaml`, the entry expands to one chart
        per matching file.
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          description: >-
            The chart name. It can use path variables, as in `consul-{cluster}`, and must be unique within an output
            directory.
          type: string
          minLength: 1
        values: &values
          description: >-
            Values files; later files take precedence. A variable such as `{cluster}` matches part of a name and creates
            one chart per matching file. Files that match `*`, `?`, `[a-z]` or `**` are all merged, sorted by name.
          type: [array, "null"]
          items:
            anyOf:
              - type: string
                minLength: 1
              - type: object
                additionalProperties: false
                required: [file]
                properties:
                  file:
                    description: The path or pattern of the values file.
                    type: string
                    minLength: 1
                  optional:
                    description: Whether to skip this values file if it does not exist.
                    type: boolean
                    default: false
        set: &set
          description: >-
            Values that override all values files. Keys can be dotted paths (`server.replicas`), and strings can use
            path variables.
          type: [object, "null"]
        consul: &consul
          description: >-
            The Consul version to build the chart for, as a quoted string such as "2.0". The default is the Consul
            version of any pinned images, then the previous chart's Consul version, and otherwise the latest supported
            version.
          type: [string, "null"]
          pattern: ^[0-9]+\.[0-9]+$
          patternErrorMessage: >-
            Expected a Consul version such as "2.1"; run `chartgen version` to list the supported versions
        release: &release
          description: >-
            The name of the Helm release, such as `consul` or `consul-{cluster}`. Rendered objects and printed commands
            use this value; the chart itself installs under any name.
          type: [string, "null"]
          pattern: ^([-.a-z0-9]|\{[^{}]+\})+$
          patternErrorMessage: "Expected lowercase letters, digits, hyphens, dots and path variables"
        namespace: &namespace
          description: >-
            The namespace of the Helm release, such as `consul` or `mesh-{cluster}`. Rendered objects and printed
            commands use this value; the chart itself installs in any namespace.
          type: [string, "null"]
          pattern: ^([-a-z0-9]|\{[^{}]+\})+$
          patternErrorMessage: "Expected lowercase letters, digits, hyphens and path variables"
        context: &context
          description: >-
            The kubeconfig context of the chart's cluster, such as `production` or `eks-{cluster}`. Only
            `chartgen preflight` and the commands printed for it use this value.
          type: [string, "null"]
          minLength: 1
        kubeVersion: &kubeVersion
          description: The cluster's Kubernetes version, such as "1.33". Quote it, or YAML reads 1.30 as 1.3.
          type: [string, "null"]
          pattern: ^v?[0-9]+\.[0-9]+([.+-].*)?$
          patternErrorMessage: 'Expected a Kubernetes version such as "1.33" or "v1.33.4"'
        strict: &strict
          description: Whether unknown keys and wrong types are errors. If false, they are warnings.
          type: boolean
          default: true
        validate: &validate
          description: Whether to validate every object against the strict schemas for the Kubernetes version.
          type: boolean
          default: false
        late: &late
          description: >-
            Install-time values, such as server.replicas, which Helm can still set. All other values are baked in.
          type: [array, "null"]
          items:
            type: string
        version: &version
          description: >-
            The chart version. Use a semantic version, or `auto` to bump the version based on the changes since the
            previous chart.
          type: string
          pattern: ^(auto|v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?)$
          patternErrorMessage: "Expected auto, or a semantic version such as 1.4.0 or 2.0.0-rc.1"
          default: auto
        output: &output
          description: The output directory for the chart.
          type: string
          minLength: 1
          default: charts
        folder: &folder
          description: >-
            Where to write the unpacked chart, next to its archive. `version` writes NAME/VERSION. `name` writes NAME,
            which each build replaces, so a pull request shows only the changed lines. `none` writes only the archive,
            which is faster and is all that Helm needs. `true` means `version`, and `false` means `none`.
          type: [string, boolean]
          enum: [version, name, none, true, false]
          default: version
        registry: &registry
          description: >-
            The OCI registry to push the chart to, such as `oci://registry.example.com/charts`. With `version: auto`,
            the next version is based on the latest one in the registry.
          type: [string, "null"]
          pattern: ^oci://
          patternErrorMessage: "Expected a URL that starts with oci://"
        mirror: &mirror
          description: The registry to pull all images from, such as registry.example.com/mirror.
          type: [string, "null"]
          minLength: 1
        digests: &digests
          description: A file with image digests, used to pin the chart's images.
          type: [string, "null"]
          minLength: 1
        patches: &patches
          description: Files that patch the chart's objects or add manifests, applied in order.
          type: [array, "null"]
          items:
            type: string
            minLength: 1
        manifests: &manifests
          description: >-
            Files, directories or globs with the workloads and Consul resources that use this chart's mesh, such as
            `apps/{cluster}`. `check` validates them against the chart's values, and `diff` lists those that will break.
          type: [array, "null"]
          items:
            type: string
            minLength: 1
        signKey: &signKey
          description: The key that signs the chart when the chart is pushed. Artifact Hub displays the key.
          type: [object, "null"]
          required: [fingerprint, url]
          additionalProperties: false
          properties:
            fingerprint:
              description: The key's fingerprint, as `gpg --list-keys` prints it.
              type: string
              pattern: ^[0-9A-F]{40}$
              patternErrorMessage: "Expected a fingerprint of 40 uppercase hex digits"
            url:
              description: The URL of the public key.
              type: string
              pattern: ^https?://
              patternErrorMessage: "Expected a URL that starts with http:// or https://"
        baseline: &baseline
          description: >-
            A file with the running release's manifests, from `helm get manifest`. Objects that are equivalent to those
            in the file keep the file's formatting. Defaults to the baseline saved next to the last values file.
          type: [string, "null"]
          minLength: 1
        maintainers: &maintainers
          description: The chart's maintainers.
          type: [array, "null"]
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name:
                description: The name of a person or a team.
                type: string
                minLength: 1
              email:
                description: The email address. Artifact Hub only shows maintainers who have one.
                type: string
                minLength: 1
              url:
                description: The URL of the maintainer's home page.
                type: string
                minLength: 1
        home: &home
          description: The URL of the chart's home page.
          type: [string, "null"]
          minLength: 1
        sources: &sources
          description: The chart's source URLs, such as the repository with the values.
          type: [array, "null"]
          items:
            type: string
            minLength: 1
        icon: &icon
          description: The URL of the chart's icon (SVG or PNG).
          type: [string, "null"]
          minLength: 1
  defaults:
    description: >-
      Defaults for every chart. A chart's `values` and `set` are merged over these defaults instead of replacing them.
    type: [object, "null"]
    additionalProperties: false
    properties:
      values: *values
      set: *set
      consul: *consul
      release: *release
      namespace: *namespace
      context: *context
      kubeVersion: *kubeVersion
      strict: *strict
      validate: *validate
      late: *late
      version: *version
      output: *output
      folder: *folder
      registry: *registry
      mirror: *mirror
      digests: *digests
      patches: *patches
      manifests: *manifests
      signKey: *signKey
      baseline: *baseline
      maintainers: *maintainers
      home: *home
      sources: *sources
      icon: *icon
  manifests:
    description: >-
      Files, directories or globs with workloads and Consul resources, in addition to each chart's own `manifests`. A
      repository without charts can list its manifests here.
    type: [array, "null"]
    items:
      type: string
      minLength: 1
  format:
    description: The format version of this file. Versions of chartgen that only support older formats reject the file.
    type: integer
    minimum: 1
    default: 1
  findings:
    description: Which findings to report. Command-line options and ignore comments in values files also apply.
    type: [object, "null"]
    additionalProperties: false
    properties:
      select:
        description: "Report only these finding codes. `*` is a wildcard."
        type: [array, "null"]
        items:
          type: string
      ignore:
        description: Finding codes to ignore. Errors that prevent a build are always reported.
        type: [array, "null"]
        items:
          type: string
      failOn:
        description: The lowest severity that makes a command fail.
        type: [string, "null"]
        enum: [error, warning, never, null]
        default: error
      files:
        description: "Finding codes to ignore in specific files, keyed by a path pattern such as `legacy/*.yaml`."
        type: [object, "null"]
        additionalProperties:
          type: array
          items:
            type: string
