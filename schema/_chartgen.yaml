# What `chartgen.yaml` holds: `make generate` makes schema/chartgen.schema.json of it, which chartgen and editors read.
# A key of a chart is a field of a build: chartgen/project/build.py has the table.
title: The build file of chartgen
description: Which charts a repository has, of which values each is made, and which findings count.
type: object
additionalProperties: false
patternProperties:
  ^x-:
    description: A place of yours, for YAML anchors; nobody reads it.
properties:
  charts:
    description: The charts of this repository. `chartgen build` and `chartgen check` without files go through them.
    type: [array, "null"]
    items:
      description: >-
        A chart; or many, where the paths of its values have variables: one for each file that the layer with all of them
        finds.
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          description: >-
            What the chart is called, such as `consul-{cluster}` with a variable of the values' paths. No two charts in one
            folder have the same name.
          type: string
          minLength: 1
        values: &values
          description: >-
            Files of values, the last winning. `{cluster}` in a path stands for a part of a name and makes a chart of each
            file that is found; `*`, `?`, `[a-z]` and `**` find files that are all merged, in the order of their names.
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
                    description: The path, as it would stand here by itself.
                    type: string
                    minLength: 1
                  optional:
                    description: Whether a chart is made without it where it is not there.
                    type: boolean
                    default: false
        set: &set
          description: >-
            Values over those of all files. A key may be a path with dots (`server.replicas`), and a text may hold the
            variables of the values' paths.
          type: [object, "null"]
        consul: &consul
          description: >-
            The Consul version that the chart is for, such as "2.0", in quotes. Defaults to the version of pinned images,
            then to that of the chart's previous version, then to the newest.
          type: [string, "null"]
          pattern: ^[0-9]+\.[0-9]+$
          patternErrorMessage: 'Expected a release such as "2.1"; `chartgen version` lists them'
        release: &release
          description: >-
            The name of the Helm release, such as `consul` or `consul-{cluster}`. Rendered objects and printed commands use
            it; the chart itself installs under any name.
          type: [string, "null"]
          pattern: ^([-.a-z0-9]|\{[^{}]+\})+$
          patternErrorMessage: "Expected lowercase letters, digits, hyphens, dots and path variables"
        namespace: &namespace
          description: >-
            The namespace of the Helm release, such as `consul` or `mesh-{cluster}`. Rendered objects and printed commands
            use it; the chart itself installs in any namespace.
          type: [string, "null"]
          pattern: ^([-a-z0-9]|\{[^{}]+\})+$
          patternErrorMessage: "Expected lowercase letters, digits, hyphens and path variables"
        kubeVersion: &kubeVersion
          description: The Kubernetes version of the clusters, such as "1.33"; in quotes, as 1.30 would be 1.3.
          type: [string, "null"]
          pattern: ^v?[0-9]+\.[0-9]+([.+-].*)?$
          patternErrorMessage: 'Expected a version of Kubernetes, such as "1.33" or "v1.33.4"'
        strict: &strict
          description: Whether an unknown key or an odd shape is an error; lenient mode takes what the official chart takes.
          type: boolean
          default: true
        validate: &validate
          description: Whether every object is checked against the strict schemas of the Kubernetes version.
          type: boolean
          default: false
        late: &late
          description: >-
            Settings that users can still change when they install the chart, such as server.replicas. The others are fixed.
          type: [array, "null"]
          items:
            type: string
        version: &version
          description: >-
            The chart's version: `auto` for the next one, which depends on what has changed, or a semantic version.
          type: string
          pattern: ^(auto|v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?)$
          patternErrorMessage: "Expected auto, or such as 1.4.0 or 2.0.0-rc.1"
          default: auto
        output: &output
          description: The folder that the chart is published in.
          type: string
          minLength: 1
          default: charts
        folder: &folder
          description: >-
            Where the chart's folder is written, beside its archive. `version` is NAME/VERSION. `name` is NAME, which each
            build replaces, so that a pull request shows only the lines that change. `none` writes only the archive, which is
            faster and enough for Helm. `true` means `version`, `false` means `none`.
          type: [string, boolean]
          enum: [version, name, none, true, false]
          default: version
        registry: &registry
          description: >-
            The OCI registry that the chart is pushed to, such as `oci://registry.example.com/charts`. The version `auto`
            follows the newest one there.
          type: [string, "null"]
          pattern: ^oci://
          patternErrorMessage: "Expected an address that begins with oci://"
        mirror: &mirror
          description: The registry that all images are taken from, such as registry.example.com/mirror.
          type: [string, "null"]
          minLength: 1
        digests: &digests
          description: A file of images and their digests, which they get.
          type: [string, "null"]
          minLength: 1
        patches: &patches
          description: Files that patch the chart's objects or add some, applied one after the other.
          type: [array, "null"]
          items:
            type: string
            minLength: 1
        signKey: &signKey
          description: The key that the chart is signed with when it is pushed, for Artifact Hub to show.
          type: [object, "null"]
          required: [fingerprint, url]
          additionalProperties: false
          properties:
            fingerprint:
              description: The key's fingerprint, as `gpg --list-keys` prints it.
              type: string
              pattern: ^[0-9A-F]{40}$
              patternErrorMessage: "Expected the 40 digits of a fingerprint, A to F as capitals"
            url:
              description: Where the public key is found.
              type: string
              pattern: ^https?://
              patternErrorMessage: "Expected an address that begins with https://"
        baseline: &baseline
          description: >-
            A file with the manifests of the release that runs, as `helm get manifest` prints them: objects that mean the
            same are spelt as they are there. Without it, what is kept beside the last file of values counts.
          type: [string, "null"]
          minLength: 1
        maintainers: &maintainers
          description: Who maintains the chart.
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
                description: The address for mail. Artifact Hub only shows maintainers who have one.
                type: string
                minLength: 1
              url:
                description: A page about the maintainer.
                type: string
                minLength: 1
        home: &home
          description: The address of the page about the chart.
          type: [string, "null"]
          minLength: 1
        sources: &sources
          description: Addresses of what the chart is made from, such as the repository with the values.
          type: [array, "null"]
          items:
            type: string
            minLength: 1
        icon: &icon
          description: The address of an SVG or PNG image.
          type: [string, "null"]
          minLength: 1
  defaults:
    description: >-
      What holds for each chart that does not say it itself. `values` and `set` are layers: those here lie below each
      chart's own.
    type: [object, "null"]
    additionalProperties: false
    properties:
      values: *values
      set: *set
      consul: *consul
      release: *release
      namespace: *namespace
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
      signKey: *signKey
      baseline: *baseline
      maintainers: *maintainers
      home: *home
      sources: *sources
      icon: *icon
  format:
    description: The format of this file. Versions of chartgen that only read older formats refuse the file.
    type: integer
    minimum: 1
    default: 1
  findings:
    description: Which findings count. The command line adds to it, and comments in the values do.
    type: [object, "null"]
    additionalProperties: false
    properties:
      select:
        description: "Codes of findings: only these count. `*` stands for any part of one."
        type: [array, "null"]
        items:
          type: string
      ignore:
        description: Codes of findings that do not count. What nobody takes cannot be ignored.
        type: [array, "null"]
        items:
          type: string
      failOn:
        description: The least severe finding that makes a command fail.
        type: [string, "null"]
        enum: [error, warning, never, null]
        default: error
      files:
        description: "Codes that do not count in some files: patterns of their paths, such as `legacy/*.yaml`."
        type: [object, "null"]
        additionalProperties:
          type: array
          items:
            type: string
