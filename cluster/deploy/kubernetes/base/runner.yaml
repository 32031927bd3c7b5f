apiVersion: apps/v1
kind: Deployment
metadata:
  name: rookery-runner
spec:
  replicas: 2
  # One pod at a time, and the new one first. Timelines load during the pause.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: runner }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: runner }
    spec:
      # member.yaml adds what fronts and runners share.
      containers:
        - name: rookery
          args: [runner]
          readinessProbe:
            httpGet: { path: /ready, port: ops }
            periodSeconds: 2
            timeoutSeconds: 5
          # 100,000 timelines take 1.2 GB, and the nightly graph job up to 1.4 GB. There is no limit for CPU: a throttled runner looks frozen.
          resources:
            requests: { cpu: "1", memory: 3Gi }
            limits: { memory: 4Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rookery-runner
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: runner }
