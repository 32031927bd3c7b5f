# Gives every container of a cell the topology and its credentials. Kubernetes updates such files in running pods.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: Deployment|StatefulSet, name: rookery-(front|runner|admin) }
    patch: |
      - op: add
        path: /spec/template/spec/volumes/-
        value: { name: topology, configMap: { name: rookery-topology } }
      - op: add
        path: /spec/template/spec/volumes/-
        value: { name: links, secret: { secretName: rookery-links } }
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: { name: topology, mountPath: /etc/rookery/topology, readOnly: true }
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: { name: links, mountPath: /etc/rookery/links, readOnly: true }
  - target: { kind: Deployment, name: rookery-(front|runner) }
    patch: |
      - op: add
        path: /spec/template/spec/initContainers/0/volumeMounts/-
        value: { name: topology, mountPath: /etc/rookery/topology, readOnly: true }
      - op: add
        path: /spec/template/spec/initContainers/0/volumeMounts/-
        value: { name: links, mountPath: /etc/rookery/links, readOnly: true }
