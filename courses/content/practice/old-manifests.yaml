title: Apply some old manifests
minutes: 7
exams:
  CKAD:
    domain: Application Observability and Maintenance
    objective: Understand API deprecations
lessons: ["1.1"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
setup:
  - kubectl create namespace <ns>
  - |
    cat > <app>.yaml <<'EOF'
    apiVersion: extensions/v1beta1
    kind: Deployment
    metadata:
      name: <app>
      namespace: <ns>
    spec:
      replicas: 2
      template:
        metadata:
          labels: {app: <app>}
        spec:
          containers:
            - {name: web, image: nginx}
    ---
    apiVersion: policy/v1beta1
    kind: PodDisruptionBudget
    metadata:
      name: <app>
      namespace: <ns>
    spec:
      minAvailable: 1
      selector:
        matchLabels: {app: <app>}
    EOF
goal: >-
  `~/<app>.yaml` on the workstation was written for a much older cluster. Update the file so that this cluster
  accepts both objects with the same meaning, and apply it.
done: The manifests work again.
checks:
  - say: The Deployment has two ready pods.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=2 --timeout=5s
  - say: The budget protects one of the two.
    probe: kubectl get pdb <app> -n <ns> -o jsonpath='{.status.desiredHealthy} {.status.currentHealthy}'
    prints: 1 2
  - say: The file has both objects, as they are in the cluster.
    probe: kubectl diff -f /root/<app>.yaml > /dev/null && kubectl apply -f /root/<app>.yaml -o name
    prints: ["*deployment.apps/<app>*", "*poddisruptionbudget.policy/<app>*"]
hints:
  - >-
    `kubectl api-resources` shows the group and the version of each kind.
  - A new version can require more fields. `kubectl apply --dry-run=server` names them.
solution:
  - sed -i 's,extensions/v1beta1,apps/v1,; s,policy/v1beta1,policy/v1,' <app>.yaml
  - |
    sed -i 's/^  replicas: 2/&\n  selector: {matchLabels: {app: <app>}}/' <app>.yaml
  - kubectl apply -f <app>.yaml
wrong: [sed -i s/v1beta1/v1/ <app>.yaml, kubectl apply -f <app>.yaml]
explanation: >-
  Deployments left `extensions/v1beta1` in Kubernetes 1.16, and `policy/v1beta1` was removed in 1.25. Stored objects
  survive such an upgrade, but your files do not change. In `apps/v1`, the selector is required.
