# For any ingress controller. The Secret rookery-tls has the certificate.
# The controller must allow WebSockets, slow uploads of VIDEO_MAX_BYTES, and 32 kB of URL and headers.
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
              service: { name: rookery-proxy, port: { name: http } }
