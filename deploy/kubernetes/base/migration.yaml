# Nothing has to wait for this Job. A new server exits while migrations are missing, and the rollout stops no old
# server before a new one is ready.
apiVersion: batch/v1
kind: Job
metadata:
  name: k8sarch-migrate
spec:
  # The template of a Job cannot be changed. So the Job removes itself, and the next apply creates it again.
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels: {app: k8sarch-migrate}
    spec:
      restartPolicy: Never # the log of a failed try stays
      containers:
        - name: migrate
          image: k8sarch:dev
          args: [migrate]
          envFrom:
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
