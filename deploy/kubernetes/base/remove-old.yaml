# Applies the retention periods, after the backup of the night: docs/how-to/data-retention.md.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: k8sarch-remove-old
spec:
  schedule: "0 3 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 2
      template:
        metadata:
          labels: {app: k8sarch-remove-old}
        spec:
          restartPolicy: Never # the log of a failed try stays
          containers:
            - name: remove-old
              image: k8sarch:dev
              args: [remove_old]
              envFrom:
                - configMapRef: {name: k8sarch}
                - secretRef: {name: k8sarch}
              resources:
                requests: {cpu: 100m, memory: 256Mi}
                limits: {memory: 1Gi}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
          volumes:
            - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            seccompProfile: {type: RuntimeDefault}
          automountServiceAccountToken: false
          enableServiceLinks: false
