# The controller must allow WebSockets, and bodies of VIDEO_MAX_BYTES. The Secret rookery-tls has the certificate.
# An Ingress has no field that bounds requests. Give the controller the limits in docs/operations/network.md, "Load balancer".
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: rookery
spec:
  tls:
    - { hosts: [social.example], secretName: rookery-tls }
  rules:
    - host: social.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: rookery, port: { name: http } }
