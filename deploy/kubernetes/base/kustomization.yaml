# The servers of k8sarch, and Caddy. An overlay adds the namespace, the image, K8SARCH_PROXIES, and the Secret k8sarch
# with DATABASE_URL, K8SARCH_CHANNELS and K8SARCH_SECRET_KEY. See docs/how-to/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
  - service.yaml
  - caddy.yaml
  - migration.yaml
  - autoscaler.yaml
  - budget.yaml
  - network-policy.yaml
  - backup.yaml
  - remove-old.yaml
configMapGenerator:
  - name: k8sarch
    literals:
      - K8SARCH_LEAVES_WITHIN=7200
      - K8SARCH_LOGS=json
  - name: k8sarch-backup
    files: [backup.sh]
  - name: k8sarch-caddy
    literals:
      - SITE=http://:80
      - SERVERS=k8sarch:80
  - name: k8sarch-caddyfile
    files: [Caddyfile]
