# The sum of a gauge over all pods is the number of pods needed, so the threshold is 1. If metrics are missing, the number stays as it is.
# Each pod takes 12 connections to Postgres. Raise its max_connections before you raise maxReplicaCount.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: rookery-front
spec:
  scaleTargetRef: { name: rookery-front }
  minReplicaCount: 2
  maxReplicaCount: 12
  advanced:
    horizontalPodAutoscalerConfig:
      # Each front that ends makes its streams reconnect, so they go slowly.
      behavior:
        scaleUp:
          stabilizationWindowSeconds: 30
          policies: [{ type: Percent, value: 100, periodSeconds: 60 }]
        scaleDown:
          stabilizationWindowSeconds: 600
          policies: [{ type: Pods, value: 1, periodSeconds: 120 }]
  triggers:
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring:9090
        query: sum(rookery_fronts_needed{namespace="rookery"})
        threshold: "1"
        ignoreNullValues: "false"
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: rookery-runner
spec:
  scaleTargetRef: { name: rookery-runner }
  minReplicaCount: 2
  maxReplicaCount: 8
  advanced:
    horizontalPodAutoscalerConfig:
      # Each change moves shards. Loading their timelines looks like more load for a while, so runners come and go one by one.
      behavior:
        scaleUp:
          stabilizationWindowSeconds: 120
          policies: [{ type: Pods, value: 1, periodSeconds: 120 }]
        scaleDown:
          stabilizationWindowSeconds: 1800
          policies: [{ type: Pods, value: 1, periodSeconds: 600 }]
  triggers:
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring:9090
        query: sum(rookery_runners_needed{namespace="rookery"})
        threshold: "1"
        ignoreNullValues: "false"
