title: Update without losing capacity
minutes: 6
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Understand application deployments and how to perform rolling update and rollbacks
  CKAD:
    domain: Application Deployment
    objective: Understand Deployments and how to perform rolling updates
lessons: ["0.3", "5.6"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  tag: ["1.27", "1.28"]
  size: [{wanted: "4", less: "3", excess: "6"}, {wanted: "5", less: "4", excess: "7"}]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=nginx:1.26 --replicas=<size.wanted>
goal: >-
  Update the Deployment `<app>` in the namespace `<ns>` to the image `nginx:<tag>`. During the update, <size.wanted>
  pods must be available at all times. There may be at most one extra pod, not counting those that are terminating.
done: The new version runs.
checks:
  - say: The rollout is complete, with <size.wanted> ready pods.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=<size.wanted> --timeout=5s
  - say: The pods run nginx:<tag>.
    probe: kubectl get deployment <app> -n <ns> -o jsonpath='{.spec.template.spec.containers[0].image}'
    prints: "*nginx:<tag>"
  - harm: fewer than <size.wanted> pods were available for a while
    never: object_has
    with: {resource: deployments, name: <ns>/<app>, values: {.status.availableReplicas: ["", "0", "1", "2", "3", <size.less>]}}
  - harm: fewer than <size.wanted> pods were ready for a while
    never: too_few_ready
    with: {name: <ns>/<app>-*, count: <size.wanted>}
  - harm: there was more than one extra pod
    never: object_has
    with: {resource: deployments, name: <ns>/<app>, values: {.status.replicas: [<size.excess>, "7", "8", "9", "10"]}}
hints:
  - See `kubectl explain deployment.spec.strategy.rollingUpdate`. Both defaults are 25 %.
  - A new image starts the rollout at once, so change the strategy first.
solution:
  - kubectl patch deployment <app> -n <ns> -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0,"maxSurge":1}}}}'
  - kubectl set image deployment/<app> -n <ns> nginx=nginx:<tag>
  - kubectl rollout status deployment/<app> -n <ns>
another:
  - kubectl -n <ns> rollout pause deploy <app>
  - kubectl -n <ns> set image deploy <app> '*=nginx:<tag>'
  - kubectl -n <ns> patch deploy <app> -p '{"spec":{"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":"10%","maxUnavailable":"0%"}}}}'
  - kubectl -n <ns> rollout resume deploy <app>
  - kubectl -n <ns> rollout status deploy <app>
wrong:
  - kubectl set image deployment/<app> -n <ns> nginx=nginx:<tag>
explanation: >-
  With `maxUnavailable: 0`, an old pod is deleted only after a new one is available. `maxSurge` says how many extra
  pods may exist meanwhile. The strategy is not part of the pod template, so changing it starts no rollout.
