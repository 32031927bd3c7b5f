# Gives every container the CA of the Postgres server, from a ConfigMap `postgres-ca` with the file ca.crt.
# End DATABASE_URL with ?sslmode=verify-full&sslrootcert=/etc/postgres-ca/ca.crt
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: Deployment|StatefulSet, name: rookery-(front|runner|admin) }
    patch: |
      - op: add
        path: /spec/template/spec/volumes/-
        value: { name: postgres-ca, configMap: { name: postgres-ca } }
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: { name: postgres-ca, mountPath: /etc/postgres-ca, readOnly: true }
  - target: { kind: Deployment, name: rookery-(front|runner) }
    patch: |
      - op: add
        path: /spec/template/spec/initContainers/0/volumeMounts/-
        value: { name: postgres-ca, mountPath: /etc/postgres-ca, readOnly: true }
