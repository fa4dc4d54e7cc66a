# A dump of the database each night. docs/how-to/back-up.md says how to fetch one, and how to do without.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: k8sarch-backup
spec:
  schedule: "0 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3000
      backoffLimit: 2
      template:
        metadata:
          labels: {app: k8sarch-backup}
        spec:
          restartPolicy: Never # the log of a failed try stays
          containers:
            - name: backup
              image: docker.io/library/postgres:17 # the major version of the server
              command: [sh, /scripts/backup.sh, /backups]
              env:
                - name: DATABASE_URL
                  valueFrom:
                    secretKeyRef: {name: k8sarch, key: DATABASE_URL}
              resources:
                requests: {cpu: 100m, memory: 128Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                - {name: scripts, mountPath: /scripts}
                - {name: backups, mountPath: /backups}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
          volumes:
            - {name: scripts, configMap: {name: k8sarch-backup}}
            - {name: backups, persistentVolumeClaim: {claimName: k8sarch-backups}}
          securityContext:
            runAsNonRoot: true
            runAsUser: 999 # the user postgres of the image
            runAsGroup: 999
            fsGroup: 999
            seccompProfile: {type: RuntimeDefault}
          automountServiceAccountToken: false
          enableServiceLinks: false
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: k8sarch-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
