apiVersion: apps/v1
kind: Deployment
metadata:
  name: k8sarch
spec:
  # No replicas: the autoscaler sets them.
  selector:
    matchLabels: {app: k8sarch}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}
  template:
    metadata:
      labels: {app: k8sarch}
    spec:
      # Two hours for the classes to end (K8SARCH_LEAVES_WITHIN),
      # and a minute to close those that are left.
      terminationGracePeriodSeconds: 7260
      containers:
        - name: server
          image: k8sarch:dev
          ports:
            - {name: http, containerPort: 8000}
          envFrom:
            - configMapRef: {name: k8sarch}
            - secretRef: {name: k8sarch}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: K8SARCH_ADDRESS
              value: $(POD_IP):8000
          # No CPU limit: a throttled server looks like one that hangs.
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 4Gi}
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
          # A server that hangs does not get the two hours.
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 60
            terminationGracePeriodSeconds: 5
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
            terminationGracePeriodSeconds: 5
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 3Gi}}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: k8sarch}
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: k8sarch}
          matchLabelKeys: [pod-template-hash]
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      automountServiceAccountToken: false
      # Variables such as K8SARCH_PORT would look like settings.
      enableServiceLinks: false
