apiVersion: apps/v1
kind: Deployment
metadata:
  name: rookery-front
spec:
  replicas: 2
  # One pod at a time, and the new one first. During the pause, streams reconnect, and the proxy finds the new pod in DNS.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  minReadySeconds: 30
  selector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
    spec:
      # member.yaml adds what fronts and runners share.
      containers:
        - name: rookery
          args: [front]
          ports:
            - { name: http, containerPort: 8080 }
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
          # 40,000 open streams take 1.4 GB. There is no limit for CPU, since throttling delays every request.
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { memory: 3Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rookery-front
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
---
apiVersion: v1
kind: Service
metadata:
  name: rookery
spec:
  selector: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: front }
  ports:
    - { name: http, port: 80, targetPort: http }
