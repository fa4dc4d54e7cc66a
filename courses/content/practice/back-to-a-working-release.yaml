title: Go back to a working release
minutes: 5
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Understand application deployments and how to perform rolling update and rollbacks
  CKAD:
    domain: Application Deployment
    objective: Understand Deployments and how to perform rolling updates
lessons: ["0.3", "0.4"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  tag: ["1.27", "1.28"]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=nginx:1.26 --replicas=2
  - run 8s
  - kubectl set image deployment/<app> -n <ns> nginx=nginx:<tag>
  - run 15s
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          containers: [{name: nginx, image: "nginx:11.29", env: [{name: SCHEMA, value: next}]}]'
  - run 5s
  - kubectl set image deployment/<app> -n <ns> nginx=nginx:12.9
  - run 5s
goal: >-
  The rollout of the Deployment `<app>` in the namespace `<ns>` is stuck. Take it back to the newest revision that
  worked, with all the settings of that revision, and without an outage.
done: The working release is back.
checks:
  - say: The rollout is complete, with two ready pods.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=2 --timeout=5s
  - say: The pods are those of the newest revision that worked.
    probe: kubectl get deployment <app> -n <ns> -o jsonpath='{.spec.template.spec.containers[0].image} {..env[*].name}'
    prints: nginx:<tag>
  - harm: you deleted the Deployment, which caused an outage
    never: object_gone
    with: {resource: deployments, name: <ns>/<app>}
  - harm: you caused an outage, in which no pod was available
    never: object_has
    with: {resource: deployments, name: <ns>/<app>, values: {.status.availableReplicas: ["", "0"]}}
  - harm: you caused an outage, in which no pod was ready
    never: too_few_ready
    with: {name: <ns>/<app>-*, count: "1"}
hints:
  - >-
    `kubectl get replicasets -n <ns> -o wide` shows which release still has ready pods.
  - >-
    `kubectl rollout history --revision=N` shows a revision. `kubectl rollout undo` goes back only one, unless you add
    `--to-revision`.
solution:
  - kubectl get replicasets -n <ns> -o wide
  - kubectl rollout history deployment/<app> -n <ns> --revision=2
  - kubectl rollout undo deployment/<app> -n <ns> --to-revision=2
another:
  - kubectl -n <ns> patch deploy <app> --type=json -p "[{\"op\":\"replace\",\"path\":\"/spec/template/spec\",\"value\":$(kubectl -n <ns> get rs -o jsonpath='{.items[?(@.status.readyReplicas>0)].spec.template.spec}')}]"
wrong:
  - kubectl rollout undo deployment/<app> -n <ns>
explanation: >-
  Each revision is a ReplicaSet with a whole pod template. A rollback copies that template into the Deployment.
  Setting only the old image would keep the other changes of the failed releases.
