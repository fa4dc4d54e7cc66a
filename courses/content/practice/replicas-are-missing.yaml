title: Some replicas are missing
minutes: 6
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Configure Pod admission and scheduling (limits, node affinity, etc.)
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Understand requests, limits, quotas
lessons: ["1.3", "3.2"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  count: ["3", "4"]
setup:
  - kubectl create namespace <ns>
  - kubectl create quota team -n <ns> --hard=requests.cpu=1,requests.memory=1Gi
goal: >-
  The Deployment `<app>` in the namespace `<ns>` should have <count> pods. Each needs 100m of CPU and 64Mi of memory.
  Get all of them running, without loosening the rules of the namespace.
done: All replicas run.
checks:
  - say: The rollout is complete, with <count> ready pods.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=<count> --timeout=5s
  - harm: you changed the quota of the namespace
    keeps: resourcequotas/<ns>/team
    same: .spec
  - harm: the quota is no longer enforced
    probe: |
      kubectl run <unique> -n <ns> --image=nginx --dry-run=server --override-type=strategic \
        --overrides='{"spec": {"containers": [{"name": "<unique>", "resources": {"requests": {"cpu": "2", "memory": "2Gi"}}}]}}'
    prints: "*orbidden*"
  - harm: the pods request less than they need
    probe: |
      kubectl get pods -n <ns> --no-headers \
        -o 'custom-columns=:.metadata.name,:.spec.containers[0].resources.requests.cpu,:.spec.containers[0].resources.requests.memory' |
        awk '/^<app>-/ && ($2 + 0 < 100 || $3 + 0 < 64)'
    prints: ""
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - A pod that was refused does not exist, so it has no events. Describe the ReplicaSet.
  - >-
    `kubectl describe namespace <ns>` shows the quota and its use. During a rollout, old and new pods both count.
solution:
  - kubectl events -n <ns> --types=Warning | tail -1
  - kubectl set resources deployment/<app> -n <ns> --requests=cpu=100m,memory=64Mi
another:
  - kubectl -n <ns> scale deploy <app> --replicas=0
  - kubectl -n <ns> set resources deploy <app> --limits=cpu=0.1,memory=64Mi
  - kubectl -n <ns> scale deploy <app> --replicas=<count>
wrong: [kubectl delete quota team -n <ns>, kubectl rollout restart deployment/<app> -n <ns>]
causes:
  - say: The pods had no requests, which the quota requires.
    setup:
      - kubectl create deployment <app> -n <ns> --image=nginx --replicas=<count>
  - say: The pods had only limits, which became their requests and used up the quota.
    setup:
      - |
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: <app>}
        spec:
          replicas: <count>
          selector: {matchLabels: {app: <app>}}
          template:
            metadata: {labels: {app: <app>}}
            spec:
              containers: [{name: nginx, image: nginx, resources: {limits: {cpu: 350m, memory: 128Mi}}}]
        EOF
explanation: >-
  A quota for CPU or memory is checked when a pod is created, not when its Deployment is. So kubectl reports success,
  and the ReplicaSet controller gets the error.
