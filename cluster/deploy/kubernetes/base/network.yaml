# Anybody who reaches the port `members` can act as any account. So your network plugin must enforce these policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rookery-members
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: rookery }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: rookery }
      ports: [{ port: 4431 }, { port: 9080 }]
    - from:
        - namespaceSelector:
            matchLabels: { rookery/monitoring: "true" }
      ports: [{ port: 9080 }]
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: rookery }
    # If your servers use other ports, allow them in a policy of your own. Policies add up.
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53 }
        - { port: 5432 } # Postgres
        - { port: 6379 } # Redis
        - { port: 4222 } # NATS
        - { port: 443 } # S3, other datacenters
        - { port: 465 } # mail
        - { port: 587 } # mail
        - { port: 4318 } # traces
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rookery-clients
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: { rookery/proxy: "true" }
      ports: [{ port: 8080 }]
