apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: rookery
spec:
  # The job is then called `rookery`.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: { app.kubernetes.io/name: rookery }
  podMetricsEndpoints:
    - { port: ops, interval: 15s }
