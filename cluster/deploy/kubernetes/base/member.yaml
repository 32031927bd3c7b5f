# A patch with everything that fronts and runners share.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: every-deployment
spec:
  template:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A process ends by itself within 20 s. It needs no preStop hook: a front serves on for SHUTDOWN_DELAY_MILLIS while its endpoint is removed.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: rookery }
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: rookery }
          matchLabelKeys: [pod-template-hash]
      volumes:
        - name: tmp
          # Arriving uploads take up to 4 GiB and 20 times VIDEO_MAX_BYTES, and each conversion 7 times. Above the limit, the pod is evicted.
          emptyDir: { sizeLimit: 8Gi }
      # The first pod of a new version migrates, and the others wait for it. Kustomize cannot order a Job before a Deployment.
      initContainers:
        - name: migrate
          args: [migrate]
          image: rookery
          envFrom:
            - configMapRef: { name: rookery }
            - secretRef: { name: rookery }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
      containers:
        - name: rookery
          image: rookery
          envFrom:
            - configMapRef: { name: rookery }
            - secretRef: { name: rookery }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
          env:
            - name: RUNNER_HOST
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
          ports:
            - { name: ops, containerPort: 9080 }
            - { name: members, containerPort: 4431 }
          startupProbe:
            httpGet: { path: /health, port: ops }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 90
          # /health does not depend on Postgres, so an outage restarts nothing.
          livenessProbe:
            httpGet: { path: /health, port: ops }
            periodSeconds: 10
            timeoutSeconds: 5
