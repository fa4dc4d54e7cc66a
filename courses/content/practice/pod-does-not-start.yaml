title: A pod does not start
minutes: 6
exams:
  CKAD:
    domain: Application Observability and Maintenance
    objective: Debugging in Kubernetes
lessons: ["0.4", "0.5", "5.5"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
setup:
  - kubectl create namespace <ns>
  - kubectl create configmap settings -n <ns> --from-literal=region=north
goal: >-
  The pod of the Deployment `<app>` in the namespace `<ns>` does not become ready. Repair it. nginx must answer on
  port 80, and its variable `REGION` must be read from the ConfigMap `settings`. The pod must reach everything that it
  depends on.
done: The pod runs.
checks:
  - say: The pod is ready.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=1 --timeout=5s
  - say: nginx answers, and REGION is set.
    probe: kubectl exec deployment/<app> -n <ns> -- sh -c 'curl -sf http://localhost/ && test "$REGION" = north'
  - say: After a change of the ConfigMap, a new pod has the new value.
    after:
      - kubectl get configmap settings -n <ns> -o yaml | sed s/north/south/ | kubectl replace -f -
      - kubectl delete pods -n <ns> -l app=<app>
    probe: kubectl rollout status deployment/<app> -n <ns> --timeout=20s && kubectl exec deployment/<app> -n <ns> -- printenv REGION
    prints: "*south"
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - The column STATUS of `kubectl get pods` says how far the pod has come.
  - >-
    If a container never ran, read the events in `kubectl describe pod`. If it ran, read `kubectl logs
    --all-containers`.
wrong:
  - kubectl delete pods -n <ns> -l app=<app>
causes:
  - say: A variable referred to a key that the ConfigMap does not have.
    setup:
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
              containers:
                - name: web
                  image: nginx
                  env: [{name: REGION, valueFrom: {configMapKeyRef: {name: settings, key: REGION}}}]
        EOF
    solution:
      - kubectl set env deployment/<app> -n <ns> --from=configmap/settings
    wrong:
      - kubectl set env deployment/<app> -n <ns> REGION-
  - say: The name of the program was misspelled in the command.
    setup:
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
              containers:
                - name: web
                  image: nginx
                  command: [ngnix, -g, daemon off;]
                  env: [{name: REGION, valueFrom: {configMapKeyRef: {name: settings, key: region}}}]
        EOF
    solution:
      - |
        kubectl patch deployment <app> -n <ns> -p '
        spec:
          template:
            spec:
              containers: [{name: web, command: null}]'
    another:
      - kubectl -n <ns> patch deploy <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","command":null,"args":null}]}}}}'
  - say: An init container waited for a Service that did not exist.
    setup:
      - kubectl create deployment cache -n <ns> --image=redis --port=6379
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
              initContainers:
                - name: wait
                  image: busybox
                  command: [sh, -c, "until nc -z -w 2 cache 6379; do echo waiting for cache:6379; sleep 5; done"]
              containers:
                - name: web
                  image: nginx
                  env: [{name: REGION, valueFrom: {configMapKeyRef: {name: settings, key: region}}}]
        EOF
    checks:
      - harm: it still cannot reach the cache for which it waited
        probe: ssh cp-1 nc -z -w 2 $(kubectl get service cache -n <ns> -o jsonpath='{.spec.clusterIP}') 6379
        answered_by: deployments/<ns>/cache
    solution:
      - kubectl logs deployment/<app> -n <ns> -c wait --tail=2
      - kubectl expose deployment cache -n <ns>
explanation: >-
  The status names the step that fails. `Init:0/1` means that an init container has not finished, and
  CreateContainerConfigError that the kubelet cannot put the container's settings together. CrashLoopBackOff means
  that it waits before another start.
