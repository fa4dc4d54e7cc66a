# The whole site in one namespace, to try it. Its secrets are public, and its database has no standby.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: k8sarch-demo
resources:
  - namespace.yaml
  - ../../base
  - postgres.yaml
  - valkey.yaml
images:
  - {name: k8sarch, newTag: dev}
configMapGenerator:
  - name: k8sarch
    behavior: merge
    literals:
      - K8SARCH_LEAVES_WITHIN=60 # nobody wants to wait two hours for the end of a demo
      - K8SARCH_PROXIES=0.0.0.0/0 # Caddy, whatever network the pods have
secretGenerator:
  - name: k8sarch
    literals:
      - DATABASE_URL=postgres://k8sarch:demo@postgres/k8sarch
      - K8SARCH_CHANNELS=redis://valkey:6379
      - K8SARCH_SECRET_KEY=this-key-is-public-so-use-it-only-for-a-demo-0123456789
  - name: postgres
    literals:
      - POSTGRES_USER=k8sarch
      - POSTGRES_PASSWORD=demo
patches:
  # Three servers have to fit on a laptop.
  - target: {kind: Deployment, name: k8sarch}
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/resources/requests
        value: {cpu: 250m, memory: 512Mi}
  - target: {kind: HorizontalPodAutoscaler, name: k8sarch}
    patch: |
      - {op: replace, path: /spec/maxReplicas, value: 4}
