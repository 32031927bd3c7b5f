# Fronts believe the X-Forwarded-For that the proxy passes on, so only the ingress controller may reach the proxy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rookery-proxy
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: rookery-proxy }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: { rookery/proxy: "true" }
      ports: [{ port: 8080 }]
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
      ports: [{ port: 8080 }]
    - ports: [{ port: 53, protocol: UDP }, { port: 53 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rookery-from-proxy
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: rookery-proxy }
      ports: [{ port: 8080 }]
