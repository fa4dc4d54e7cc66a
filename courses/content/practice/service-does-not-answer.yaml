title: A Service does not answer
minutes: 6
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot services and networking
  CKAD:
    domain: Services and Networking
    objective: Provide and troubleshoot access to applications via services
lessons: ["5.7", "5.3", "8.2"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
setup:
  - kubectl create namespace <ns>
  - kubectl run client -n <ns> --image=busybox -- sleep 1d
  - |
    kubectl create -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <app>}
    spec:
      replicas: 2
      selector: {matchLabels: {app: <app>}}
      template:
        metadata: {labels: {app: <app>}}
        spec:
          containers:
            - name: web
              image: nginx
              ports: [{name: http, containerPort: 80}]
              readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5}
    EOF
  - kubectl expose deployment <app> -n <ns> --port=8080 --target-port=80
goal: >-
  In the namespace `<ns>`, `wget -qO- -T 2 http://<app>:8080` fails in the pod `client`. Make it reach the Deployment
  `<app>`, also after its pods are replaced. They must pass a readiness probe.
done: The Service answers.
checks:
  - say: The client gets an answer.
    probe: kubectl exec client -n <ns> -- wget -qO- -T 2 http://<app>:8080
    answered_by: deployments/<ns>/<app>
  - say: It also gets one from new pods.
    after: [kubectl delete pods -n <ns> -l app, run 15s]
    probe: kubectl exec client -n <ns> -- wget -qO- -T 2 http://<app>:8080
    answered_by: deployments/<ns>/<app>
  - say: The pods are ready.
    probe: kubectl wait --for=condition=Available deployment/<app> -n <ns> --timeout=20s
  - harm: you removed the readiness probe, or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
    has: ..readinessProbe
  - harm: you replaced the pod client
    keeps: pods/<ns>/client
  - harm: the readiness probe now always succeeds
    probe: kubectl get deployment <app> -n <ns> -o jsonpath='{..readinessProbe.exec.command[*]}'
    lacks: ["*true", "echo*", "*-c exit 0"]
hints:
  - Does `kubectl describe service <app> -n <ns>` list endpoints?
  - >-
    Without endpoints, compare the selector with the labels of the pods, and see whether they are ready. With
    endpoints, compare the ports.
causes:
  - say: The Service selected a label that the pods do not have.
    setup:
      - kubectl set selector service <app> -n <ns> app=<app>,tier=web
    solution:
      - kubectl set selector service <app> -n <ns> app=<app>
    wrong:
      - kubectl label pods -n <ns> -l app=<app> tier=web
  - say: The Service sent requests to a port on which nothing listens.
    setup:
      - kubectl patch service <app> -n <ns> -p '{"spec":{"ports":[{"port":8080,"targetPort":8080}]}}'
    solution:
      - kubectl patch service <app> -n <ns> -p '{"spec":{"ports":[{"port":8080,"targetPort":"http"}]}}'
    another:
      - kubectl -n <ns> delete svc <app>
      - kubectl -n <ns> expose deploy <app> --port=8080 --target-port=http
    wrong:
      - kubectl rollout restart deployment <app> -n <ns>
  - say: The readiness probe asked the wrong port, so no pod was ready.
    setup:
      - |
        kubectl patch deployment <app> -n <ns> -p '
        spec:
          template:
            spec:
              containers: [{name: web, readinessProbe: {httpGet: {port: 8080}}}]'
      - kubectl delete replicasets --all -n <ns>
      - run 15s
    solution:
      - |
        kubectl patch deployment <app> -n <ns> -p '
        spec:
          template:
            spec:
              containers: [{name: web, readinessProbe: {httpGet: {port: http}}}]'
    wrong:
      - |
        kubectl patch deployment <app> -n <ns> -p '
        spec:
          template:
            spec:
              containers: [{name: web, readinessProbe: null}]'
explanation: >-
  A Service works if its selector matches pods, these pods are ready, and they listen on its `targetPort`. Its
  endpoints show the result of the first two conditions.
