title: Give a container the right resources
minutes: 6
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Configure Pod admission and scheduling (limits, node affinity, etc.)
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Define resource requirements
lessons: ["5.4", "3.2"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  memory: [{used: "200", enough: "256"}, {used: "300", enough: "384"}]
setup:
  - kubectl create namespace <ns>
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <app>}
    spec:
      replicas: 1
      selector: {matchLabels: {app: <app>}}
      template:
        metadata: {labels: {app: <app>}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: polinux/stress
              command: [stress, --vm, "1", --vm-bytes, <memory.used>M, --vm-hang, "0"]
              resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
    EOF
goal: >-
  The container of the Deployment `<app>` in the namespace `<ns>` keeps restarting. Change only its resources, so that
  it keeps running and its pod has the QoS class Guaranteed. It may have at most 512Mi of memory.
done: The container keeps running.
checks:
  - say: The container runs without restarts.
    probe: kubectl get pods -n <ns> -l app=<app> -o jsonpath='{..containerStatuses[0].ready} {..containerStatuses[0].restartCount}'
    prints: true 0
  - say: Its pod has the QoS class Guaranteed.
    probe: kubectl get pods -n <ns> -l app=<app> -o jsonpath='{.items[0].status.qosClass}'
    prints: Guaranteed
  - say: It has at most 512Mi of memory.
    after:
      - kubectl create quota <unique> -n <ns> --hard=limits.memory=512Mi
      - kubectl delete pods -n <ns> --all
      - run 15s
    probe: kubectl get pods -n <ns> -l app=<app> -o name
    prints: pod/*
  - harm: you changed its image or its command
    keeps: deployments/<ns>/<app>
    same: [..image, ..command]
  - harm: you added arguments to its command
    probe: kubectl get deployment <app> -n <ns> -o jsonpath='{..containers[*].args[*]}'
    prints: ""
hints:
  - >-
    `kubectl describe pod` shows why the last run ended. The command shows how much the program needs.
  - A pod is Guaranteed if each container has limits for CPU and memory, and requests that equal them.
solution:
  - kubectl set resources deployment/<app> -n <ns> --requests=cpu=100m,memory=<memory.enough>Mi --limits=cpu=100m,memory=<memory.enough>Mi
wrong:
  - kubectl set resources deployment/<app> -n <ns> --limits=memory=512Mi
explanation: >-
  The kernel kills a container that exceeds its memory limit (OOMKilled), and only slows one down at its CPU limit. A
  Guaranteed pod cannot use more memory than it requested, so it is among the last to be evicted when its node runs
  short.
