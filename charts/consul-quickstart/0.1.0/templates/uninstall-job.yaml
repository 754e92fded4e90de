apiVersion: batch/v1
kind: Job
metadata:
  name: consul-uninstall
  namespace: "{{ .Release.Namespace }}"
  labels:
    app: "{{ include "consul.name" . }}"
    chart: consul-helm
    heritage: "{{ .Release.Service }}"
    release: "{{ .Release.Name }}"
    component: uninstall
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-weight: "2"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
spec:
  template:
    metadata:
      name: consul-uninstall
      labels:
        app: "{{ include "consul.name" . }}"
        release: "{{ .Release.Name }}"
        component: uninstall
        chart: consul-helm
      annotations:
        consul.hashicorp.com/connect-inject: "false"
        consul.hashicorp.com/mesh-inject: "false"
    spec:
      restartPolicy: Never
      serviceAccountName: consul-uninstall
      containers:
      - name: uninstall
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
        - name: NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: RELEASE
          value: "{{ .Release.Name }}"
        - name: FULLNAME
          value: consul
        - name: CRDS
          value: "controlplanerequestlimits.consul.hashicorp.com exportedservices.consul.hashicorp.com gatewayclassconfigs.consul.hashicorp.com gatewayclasses.gateway.networking.k8s.io gatewaypolicies.consul.hashicorp.com gateways.gateway.networking.k8s.io httproutes.gateway.networking.k8s.io ingressgateways.consul.hashicorp.com jwtproviders.consul.hashicorp.com meshes.consul.hashicorp.com meshservices.consul.hashicorp.com proxydefaults.consul.hashicorp.com ratelimits.consul.hashicorp.com referencegrants.gateway.networking.k8s.io registrations.consul.hashicorp.com routeauthfilters.consul.hashicorp.com routeextprocs.consul.hashicorp.com routeheadermatchinvertfilters.consul.hashicorp.com routeretryfilters.consul.hashicorp.com routetimeoutfilters.consul.hashicorp.com routetlssdsfilters.consul.hashicorp.com routeupstreamlimitsfilters.consul.hashicorp.com samenessgroups.consul.hashicorp.com servicedefaults.consul.hashicorp.com serviceintentions.consul.hashicorp.com serviceresolvers.consul.hashicorp.com servicerouters.consul.hashicorp.com servicesplitters.consul.hashicorp.com tcproutes.gateway.networking.k8s.io terminatinggateways.consul.hashicorp.com trafficpermissions.auth.consul.hashicorp.com"
        command:
        - /bin/sh
        - "-ec"
        - |
          ACCOUNT=/var/run/secrets/kubernetes.io/serviceaccount
          # an IPv6 address stands in brackets
          case "$KUBERNETES_SERVICE_HOST" in
            *:*) HOST="[$KUBERNETES_SERVICE_HOST]" ;;
            *) HOST="$KUBERNETES_SERVICE_HOST" ;;
          esac

          # api METHOD PATH [OPTION OF CURL…]
          api() {
            METHOD=$1
            LOCATION=$2
            shift 2
            # a definition that is new answers "too many requests" at first
            curl --silent --show-error --fail --retry 10 --retry-delay 1 --request "$METHOD" "$@" \
              --cacert "$ACCOUNT/ca.crt" --header "Authorization: Bearer $(cat "$ACCOUNT/token")" \
              "https://$HOST:$KUBERNETES_SERVICE_PORT$LOCATION"
          }

          # fetch PATH: read an object into $OBJECT. Return false if it does not exist; exit on any other error.
          fetch() {
            if OBJECT=$(api GET "$1?pretty=true" --no-show-error --write-out '%{http_code}'); then
              OBJECT=${OBJECT%200}
            elif [ "$OBJECT" = 404 ]; then
              return 1
            else
              echo "cannot read $1: HTTP status $OBJECT" >&2
              exit 1
            fi
          }

          # print_field DEPTH KEY: print the string that $OBJECT has at this key. The keys of `metadata` and `spec` have depth 2.
          print_field() {
            printf '%s\n' "$OBJECT" | sed -nE "s|^(  ){$1}\"$2\": \"(.*)\",?\$|\\2|p"
          }

          # Return whether Helm or Argo CD installed $OBJECT. Other tools create hooks like ordinary objects, at the wrong time.
          is_from_helm_or_argocd() {
            print_field 3 meta.helm.sh/release-name | grep -q . ||
              print_field 3 argocd.argoproj.io/tracking-id | grep -q . ||
              print_field 4 manager | grep -q '^argocd'
          }
          # Return whether the CRD goes with this release. Helm records the release in annotations. Argo CD leaves only the chart's
          # labels, and the Gateway API CRDs have no `release` label.
          is_own_crd() {
            OWNER=$(print_field 3 meta.helm.sh/release-name)
            if [ "$(print_field 3 helm.sh/resource-policy)" = keep ]; then
              return 1
            elif [ -n "$OWNER" ]; then
              [ "$OWNER/$(print_field 3 meta.helm.sh/release-namespace)" = "$RELEASE/$NAMESPACE" ]
            else
              OWNER=$(print_field 3 release)
              [ "$(print_field 3 component)/${OWNER:-$RELEASE}" = "crd/$RELEASE" ]
            fi
          }

          print_storage_version() {
            printf '%s\n' "$OBJECT" | sed -nE '/^ {8}"name": /h; /^ {8}"storage": true/{ g; s/.*: "(.*)",/\1/p; }'
          }

          # Print the resources as a JSON stream for `kubectl apply`, without the fields that the cluster sets.
          print_manifests() {
            printf '%s\n' "$OBJECT" | sed -nE '/^ {4}[{]/,/^ {4}[}]/s/^ {4}//p' | sed -E '
              s/^[}],$/}/
              /^  "status": [{]$/,/^  [}]/d
              /^  "status": /d
              /^  "metadata": [{]$/,/^  [}]/{
                /^ {6}"kubectl.kubernetes.io\/last-applied-configuration": /d
                /^ {4}"(annotations|labels)": [{]$/,/^ {4}[}]/b
                /^ {4}"(name|namespace)": /b
                /^ {4}/d
              }' |
              # remove the commas that are now in front of a closing brace
              sed -E '$!N; s/,(\n *[}])/\1/; P; D'
          }

          # save_resources NAME: save the resources in a new ConfigMap.
          save_resources() {
            {
              printf '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s", ' "$1"
              printf '"labels": {"release": "%s", "component": "saved-resources"}}, "data": {"resources.json": "' "$RELEASE"
              print_manifests | sed 's/[\\"]/\\&/g; s/$/\\n/' | tr -d '\n'
              printf '"}}'
            } | api POST "/api/v1/namespaces/$NAMESPACE/configmaps" --header "Content-Type: application/json" --data-binary @- > /dev/null
            echo "saved all ${1##*-} in the ConfigMap $1"
          }

          # remove_finalizers COLLECTION: remove Consul's finalizers from each resource, and keep all others.
          remove_finalizers() {
            printf '%s\n' "$OBJECT" | sed -nE '/^ {6}"metadata": [{]$/,/^ {6}[}]/{
                /^ {8}"finalizers": \[$/,/^ {8}\]/s/^ {10}"(.*)",?$/finalizer \1/p
                s/^ {8}"(name|namespace)": "(.*)",?$/\1 \2/p
                s/^ {6}[}].*/end/p
              }' | while read -r KEY VALUE; do
              case "$KEY $VALUE" in
                "name "*) NAME=$VALUE ;;
                "namespace "*) SCOPE="/namespaces/$VALUE" ;;
                "finalizer "*consul.hashicorp.com*) IS_BLOCKED=true ;;
                "finalizer "*) OTHERS="${OTHERS:+$OTHERS,}\"$VALUE\"" ;;
                "end ")
                  if [ -n "$IS_BLOCKED" ]; then
                    RESOURCE="${1%/*}$SCOPE/${1##*/}/$NAME"
                    api PATCH "$RESOURCE" --header "Content-Type: application/merge-patch+json" \
                      --data "{\"metadata\": {\"finalizers\": [$OTHERS]}}" > /dev/null
                    echo "freed $RESOURCE"
                  fi
                  SCOPE="" IS_BLOCKED="" OTHERS=""
                  ;;
              esac
            done
          }
          CORE="/api/v1/namespaces/$NAMESPACE"
          INJECTOR="$FULLNAME-connect-injector"

          if fetch "$CORE/configmaps/$FULLNAME-uninstall-disabled"; then
            echo "nothing to do: the ConfigMap $FULLNAME-uninstall-disabled exists, so this Job was applied like an ordinary object"
            exit 0
          fi
          # A tool that applies objects in parallel may not have created that ConfigMap yet.
          if ! fetch "$CORE/serviceaccounts/$FULLNAME-uninstall" || ! is_from_helm_or_argocd; then
            echo "nothing to do: neither Helm nor Argo CD installed this release"
            exit 0
          fi

          # These Jobs need the injector. Helm runs them before this one; Argo CD starts all Jobs at the same time.
          for JOB in gateway-cleanup gateway-cleanup-custom; do
            while fetch "/apis/batch/v1/namespaces/$NAMESPACE/jobs/$FULLNAME-$JOB" && ! print_field 4 type | grep -qxE 'Complete|Failed'; do
              sleep 1
            done
          done

          COLLECTIONS=""
          TIME=$(date -u +%Y%m%d%H%M%S)
          for CRD in $CRDS; do
            if fetch "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/$CRD" && is_own_crd; then
              COLLECTION="/apis/${CRD#*.}/$(print_storage_version)/${CRD%%.*}"
              if fetch "$COLLECTION" && print_field 3 kind | grep -q .; then
                save_resources "$FULLNAME-saved-$TIME-${CRD%%.*}"
                COLLECTIONS="$COLLECTIONS $COLLECTION"
              fi
            fi
          done
          if [ -z "$COLLECTIONS" ]; then
            echo "there are no custom resources"
          fi

          # The injector would add its finalizers again.
          DEPLOYMENT="/apis/apps/v1/namespaces/$NAMESPACE/deployments/$INJECTOR"
          if fetch "$DEPLOYMENT"; then
            api DELETE "$DEPLOYMENT?propagationPolicy=Foreground" > /dev/null
          fi
          while fetch "$DEPLOYMENT"; do
            sleep 1
          done
          # The injector keeps its lease when it stops, and the next installation would wait 90 seconds for it.
          LEASE="/apis/coordination.k8s.io/v1/namespaces/$NAMESPACE/leases/consul-controller-lock"
          if fetch "$LEASE" && print_field 2 holderIdentity | grep -q "^$INJECTOR-"; then
            api DELETE "$LEASE" > /dev/null
          fi
          # Without the injector, its webhooks would reject every change.
          for KIND in mutatingwebhookconfigurations validatingwebhookconfigurations; do
            WEBHOOKS="/apis/admissionregistration.k8s.io/v1/$KIND/$INJECTOR"
            if fetch "$WEBHOOKS"; then
              api DELETE "$WEBHOOKS" > /dev/null
            fi
          done

          for COLLECTION in $COLLECTIONS; do
            if fetch "$COLLECTION"; then
              remove_finalizers "$COLLECTION"
            fi
          done
        resources:
          requests:
            cpu: "50m"
            memory: "50Mi"
          limits:
            cpu: "500m"
            memory: "500Mi"
