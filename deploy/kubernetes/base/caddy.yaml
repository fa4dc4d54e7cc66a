# Caddy sends each request to the server that owns its class. Point your Ingress at the Service k8sarch-caddy.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: k8sarch-caddy
spec:
  replicas: 2
  selector:
    matchLabels: {app: k8sarch-caddy}
  template:
    metadata:
      labels: {app: k8sarch-caddy}
    spec:
      containers:
        - name: caddy
          image: docker.io/library/caddy:2
          ports:
            - {name: http, containerPort: 80}
          envFrom:
            - configMapRef: {name: k8sarch-caddy}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 512Mi}
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 5
          lifecycle:
            preStop:
              exec:
                command: [sleep, "5"] # until the ingress controller sends no more requests
          volumeMounts:
            - {name: caddyfile, mountPath: /etc/caddy}
            - {name: state, mountPath: /config}
            - {name: state, mountPath: /data}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            # The image's program has this file capability, and cannot be started without it.
            capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
      volumes:
        - {name: caddyfile, configMap: {name: k8sarch-caddyfile}}
        - {name: state, emptyDir: {sizeLimit: 16Mi}}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: k8sarch-caddy}
          matchLabelKeys: [pod-template-hash]
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
        sysctls:
          - {name: net.ipv4.ip_unprivileged_port_start, value: "80"}
      automountServiceAccountToken: false
      enableServiceLinks: false
---
apiVersion: v1
kind: Service
metadata:
  name: k8sarch-caddy
spec:
  selector: {app: k8sarch-caddy}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: k8sarch-caddy
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: k8sarch-caddy}
