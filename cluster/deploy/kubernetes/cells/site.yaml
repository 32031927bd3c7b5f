# The policies of ../base keep each cell to itself. Fronts must also reach those of the other cells, through Services such as rookery-a.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rookery-cells
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
      ports: [{ port: 8080 }]
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
      ports: [{ port: 8080 }]
