title: Reserve a node for one application
minutes: 7
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Configure Pod admission and scheduling (limits, node affinity, etc.)
lessons: ["3.3"]
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  node: [{name: worker-2, other: worker-1}, {name: worker-1, other: worker-2}]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=nginx --replicas=2
goal: >-
  Reserve <node.name> for the Deployment `<app>` in the namespace `<ns>`. Its two pods must run there and never
  elsewhere. Other new pods must stay off that node, and still run on the other worker.
done: The node is reserved.
checks:
  - say: Both pods of <app> are ready.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=2 --timeout=5s
  - say: Other new pods run only on <node.other>.
    after: [kubectl create deployment <unique> --image=nginx --replicas=3, run 3s]
    probe: kubectl get pods -l app=<unique> -o jsonpath='{.items[*].spec.nodeName}'
    prints: <node.other> <node.other> <node.other>
  - say: They stay off <node.name> even if <node.other> takes no more.
    after: [kubectl cordon <node.other>, kubectl run <unique> --image=nginx, run 3s, kubectl uncordon <node.other>]
    probe: kubectl get pod <unique> -o jsonpath='{.spec.nodeName}'
    lacks: <node.name>
  - say: No pod of <app> runs elsewhere, even if <node.name> takes no more.
    after: [kubectl cordon <node.name>, kubectl scale deployment <app> -n <ns> --replicas=3, run 3s]
    probe: kubectl get pods -n <ns> -l app=<app> -o wide
    prints: "*<app>-*<app>-*<app>-*"
    lacks: ["*<node.other>*", "*cp-1*"]
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - A taint keeps other pods away. A toleration lets a pod onto the node, but does not send it there.
  - Add a `nodeSelector` or a required node affinity, too.
solution:
  - kubectl taint node <node.name> dedicated=<app>:NoSchedule
  - kubectl label node <node.name> dedicated=<app>
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          nodeSelector: {dedicated: <app>}
          tolerations: [{key: dedicated, value: <app>, effect: NoSchedule}]'
wrong:
  - kubectl taint node <node.name> dedicated=<app>:NoSchedule
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          tolerations: [{key: dedicated, value: <app>, effect: NoSchedule}]'
explanation: >-
  A dedicated node needs two rules. The taint keeps other pods off the node, and the selector keeps these pods off the
  other nodes.
