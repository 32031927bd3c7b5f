# The fronts of all cells. Each cell also has a Service of its own, such as rookery-a, for requests that others forward.
apiVersion: v1
kind: Service
metadata:
  name: rookery
spec:
  selector: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front, rookery/serves: "true" }
  ports:
    - { name: http, port: 80, targetPort: http }
---
# The policies of ../base keep each cell to itself. Fronts must also reach those of the other cells.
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
