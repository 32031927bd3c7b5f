# Fronts, runners and the admin pod. An overlay such as ../example adds the image, and a ConfigMap and a Secret named `rookery` with the settings.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [front.yaml, runner.yaml, admin.yaml, network.yaml]
patches:
  - path: member.yaml
    target: { kind: Deployment }
