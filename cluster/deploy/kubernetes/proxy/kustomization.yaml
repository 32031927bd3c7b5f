# HAProxy between the ingress controller and the fronts. It keeps each person on one front, and tries another front if
# that one is gone. An Ingress can ask for neither. The rules are in docs/operations/network.md, "Load balancer".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [proxy.yaml, network.yaml]
configMapGenerator:
  - { name: rookery-proxy, files: [haproxy.cfg] }
