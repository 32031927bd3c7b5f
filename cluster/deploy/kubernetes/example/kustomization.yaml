# Copy this folder and put in your own values. The guide is in docs/operations/install.md, "On Kubernetes".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: rookery
resources: [namespace.yaml, ../base, ../proxy, ingress.yaml]
# If Postgres has a CA of its own, add ../postgres-ca here and its ConfigMap below.
components: [../monitoring, ../autoscaling]
images:
  - { name: rookery, newName: registry.example/rookery, newTag: your-build }
# The generated names contain a hash, so a changed setting replaces the pods one by one.
configMapGenerator:
  - name: rookery
    literals:
      - PUBLIC_URL=https://social.example
      # The network of your pods: those of the ingress controller and of ../proxy.
      - TRUSTED_PROXIES=10.0.0.0/8
      # Pods share no folder, so pictures need a bucket.
      - MEDIA_STORE=s3
      - S3_ENDPOINT=https://s3.example
      - S3_BUCKET=rookery
  # - { name: postgres-ca, files: [ca.crt] }
secretGenerator:
  - name: rookery
    envs: [secrets.env]
