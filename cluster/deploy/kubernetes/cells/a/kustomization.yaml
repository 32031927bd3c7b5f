apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
nameSuffix: -a
resources: [../../base]
components: [../../cell]
labels:
  - pairs: { rookery/cell: a }
    includeSelectors: true
# This label sends clients here. In a cell that you add later, keep it "false" until the cell is open.
# Under `labels`, it would also reach the admin pod's claim template, which cannot change.
patches:
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: rookery-front }
      spec: { template: { metadata: { labels: { rookery/serves: "true" } } } }
configMapGenerator:
  - name: rookery
    literals:
      - DATACENTER=a
      - TOPOLOGY=/etc/rookery/topology/topology.json
      - LINK_CREDENTIALS=/etc/rookery/links/links.json
      - PUBLIC_URL=https://social.example
      # The network of your pods: those of the ingress controller, the proxy, and the fronts of all cells.
      - TRUSTED_PROXIES=10.0.0.0/8
      - MEDIA_STORE=s3
      - S3_ENDPOINT=https://s3.example
      - S3_BUCKET=rookery-a
secretGenerator:
  # Names the Postgres, Redis and NATS of this cell.
  - name: rookery
    envs: [secrets.env]
  - name: rookery-links
    files: [links.json]
    options: { disableNameSuffixHash: true }
