title: Run an agent on every node
minutes: 6
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Understand the primitives used to create robust, self-healing, application deployments
  CKAD:
    domain: Application Design and Build
    objective: Choose and use the right workload resource (Deployment, DaemonSet, CronJob, etc.)
lessons: ["4.3", "3.3"]
values:
  ns: [monitoring, platform]
  app: [node-metrics, host-stats]
  node: [worker-1, worker-2]
  taint: [gpu, licensed, batch]
setup:
  - kubectl create namespace <ns>
  - kubectl taint node <node> <taint>=true:NoSchedule
goal: >-
  Run exactly one pod of the image `prom/node-exporter` on every node, including the control plane and nodes that join
  later. Name the workload `<app>`, in the namespace `<ns>`. Do not change the nodes.
done: The agent runs on every node.
checks:
  - say: The workload has one ready pod on each node, and will cover new nodes.
    after: [machine add worker-99 zone=a, run 30s]
    probe: |
      kubectl get daemonset <app> -n <ns> -o jsonpath='{.status.numberReady} {.spec.template.spec.containers[*].image}' |
        grep "^$(kubectl get nodes -o name | wc -l) .*prom/node-exporter"
  - harm: you removed a taint, so any pod can now run on that node
    keeps: nodes/*
    same: .spec.taints[*]
hints:
  - >-
    `kubectl create` cannot make a DaemonSet. Print a Deployment with `--dry-run=client -o yaml`, change the kind, and
    remove `replicas` and `strategy`.
  - >-
    `kubectl describe nodes | grep Taints` shows what the pods must tolerate.
solution:
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: <app>}
    spec:
      selector: {matchLabels: {app: <app>}}
      template:
        metadata: {labels: {app: <app>}}
        spec:
          tolerations: [{operator: Exists, effect: NoSchedule}]
          containers: [{name: agent, image: prom/node-exporter}]
    EOF
wrong:
  - kubectl create deployment <app> -n <ns> --image=prom/node-exporter --replicas=3
explanation: >-
  A DaemonSet creates a pod for each node whose taints it tolerates. For other nodes there is not even a Pending pod.
  A toleration with `Exists` and no key matches every taint of its effect.
