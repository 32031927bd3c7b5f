apiVersion: apps/v1
kind: Deployment
metadata:
  name: rookery-proxy
spec:
  replicas: 2
  # Pods with the name `rookery` may reach the port `members`, so the proxy has another name.
  selector:
    matchLabels: { app.kubernetes.io/name: rookery-proxy }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rookery-proxy }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        # The image's user `haproxy`.
        runAsUser: 99
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: rookery-proxy }
      volumes:
        - { name: configuration, configMap: { name: rookery-proxy } }
      containers:
        - name: haproxy
          image: docker.io/library/haproxy:3.0
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: configuration, mountPath: /usr/local/etc/haproxy, readOnly: true }
          ports:
            - { name: http, containerPort: 8080 }
          # The delay is for finding the fronts. A proxy without fronts stays ready, since it answers in JSON.
          readinessProbe:
            tcpSocket: { port: http }
            initialDelaySeconds: 5
          # The proxy serves on while the ingress controller removes its endpoint.
          lifecycle:
            preStop: { sleep: { seconds: 5 } }
          resources:
            requests: { cpu: 250m, memory: 512Mi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rookery-proxy
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: rookery-proxy }
---
apiVersion: v1
kind: Service
metadata:
  name: rookery-proxy
spec:
  selector: { app.kubernetes.io/name: rookery-proxy }
  ports:
    - { name: http, port: 80, targetPort: http }
---
# Lists the address of each front in DNS. The proxy checks readiness itself, which is faster than cached DNS answers.
apiVersion: v1
kind: Service
metadata:
  name: rookery-fronts
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
  ports:
    - { name: http, port: 8080 }
