# The controller must allow WebSockets, and bodies of VIDEO_MAX_BYTES. The Secret rookery-tls has the certificate.
# An Ingress has no field that bounds requests. Give the controller the limits in docs/operations/network.md, "Load balancer".
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: rookery
  # For ingress-nginx, which by default refuses bodies over 1 MB, and responses with over 4 kB of headers. Its limit for
  # long queries has no annotation: set large-client-header-buffers to "4 32k" in the controller's ConfigMap.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffer-size: 16k
    nginx.ingress.kubernetes.io/proxy-read-timeout: "600"
    # A person stays on one front, so only that front caches their data. The address spreads visitors.
    nginx.ingress.kubernetes.io/upstream-hash-by: $http_authorization$remote_addr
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
