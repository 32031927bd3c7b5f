# Two cells behind one address. Copy this folder and put in your own values. The guide is in docs/operations/cells.md, "On Kubernetes".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: rookery
resources: [namespace.yaml, site.yaml, ../proxy, ingress.yaml, a, b]
patches:
  # Only the fronts of open cells get clients.
  - patch: |
      apiVersion: v1
      kind: Service
      metadata: { name: rookery-fronts }
      spec: { selector: { rookery/serves: "true" } }
images:
  - { name: rookery, newName: registry.example/rookery, newTag: your-build }
configMapGenerator:
  # Its name has no hash, so pods go on running when a cell is added, and read the new file.
  - name: rookery-topology
    files: [topology.json]
    options: { disableNameSuffixHash: true }
