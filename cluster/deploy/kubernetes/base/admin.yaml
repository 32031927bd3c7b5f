# A pod for commands that need a file, or a stopped cluster: backup, restore and shards. It runs only while you scale it to 1.
# A StatefulSet claims its volume at the first use, and keeps it afterwards.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rookery-admin
spec:
  replicas: 0
  serviceName: rookery-admin
  selector:
    matchLabels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: admin }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rookery, app.kubernetes.io/component: admin }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
        # Lets the user of the image write to the volume.
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 1Gi }
      containers:
        - name: rookery
          image: rookery
          command: [tini, --, sleep, infinity]
          envFrom:
            - configMapRef: { name: rookery }
            - secretRef: { name: rookery }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: backups, mountPath: /backups }
            # `restore --replace` first saves the rows that it replaces.
            - { name: backups, mountPath: /data/before-restore, subPath: before-restore }
          resources:
            requests: { cpu: 100m, memory: 1Gi }
            limits: { memory: 2Gi }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: backups
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 50Gi }
