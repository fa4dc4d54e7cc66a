title: Empty a node for maintenance
minutes: 7
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Manage the lifecycle of Kubernetes clusters
lessons: ["6.4"]
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  node: [{name: worker-1, other: worker-2}, {name: worker-2, other: worker-1}]
setup:
  - kubectl create namespace <ns>
  - kubectl cordon <node.other>
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <app>}
    spec:
      replicas: 2
      selector: {matchLabels: {app: <app>}}
      template:
        metadata: {labels: {app: <app>}}
        spec:
          volumes: [{name: cache, emptyDir: {}}]
          containers: [{name: web, image: nginx, volumeMounts: [{name: cache, mountPath: /cache}]}]
    EOF
  - kubectl create poddisruptionbudget <app> -n <ns> --selector=app=<app> --min-available=2
  - run 5s
  - kubectl uncordon <node.other>
goal: >-
  <node.name> gets new memory tonight. Move the pods of `<app>` in the namespace `<ns>` off it, and keep new pods
  away. Their cache may be lost, but two of them must be ready at all times. Keep their PodDisruptionBudget as it is.
done: The node is ready for maintenance.
checks:
  - say: The node takes no new pods.
    probe: kubectl get node <node.name> -o jsonpath='{.spec.taints[*].effect}' | grep -E '(^| )No(Schedule|Execute)'
  - say: The pods of <app> run on the other worker only.
    probe: kubectl get pods -n <ns> -l app=<app> -o custom-columns=:.spec.nodeName --no-headers | sort -u
    prints: <node.other>
  - harm: fewer than two pods of <app> were ready for a while
    never: object_has
    with: {resource: deployments, name: <ns>/<app>, values: {.status.readyReplicas: ["", "0", "1"]}}
  - harm: fewer than two pods of <app> were ready for a while
    never: too_few_ready
    with: {name: <ns>/<app>-*, count: "2"}
  - harm: you deleted the PodDisruptionBudget
    never: object_gone
    with: {resource: poddisruptionbudgets, name: <ns>/<app>}
  - harm: you changed the PodDisruptionBudget
    keeps: poddisruptionbudgets/<ns>/<app>
    same: .spec
  - harm: you deleted the Deployment, or replaced its program
    keeps: deployments/<ns>/<app>
hints:
  - >-
    `kubectl get pdb -n <ns>` shows how many disruptions are allowed. A drain waits while that number is 0.
  - With one more replica, the budget allows one eviction at a time.
solution:
  - kubectl cordon <node.name>
  - kubectl scale deployment <app> -n <ns> --replicas=3
  - kubectl drain <node.name> --ignore-daemonsets --delete-emptydir-data
another:
  - kubectl taint node <node.name> maintenance:NoSchedule
  - kubectl -n <ns> rollout restart deploy <app>
  - kubectl -n <ns> rollout status deploy <app>
wrong:
  - kubectl drain <node.name> --ignore-daemonsets --delete-emptydir-data --disable-eviction
explanation: >-
  A drain evicts a pod before its replacement exists. If the budget needs all replicas, the drain waits forever. Add a
  replica, or cordon the node and roll the Deployment out again.
