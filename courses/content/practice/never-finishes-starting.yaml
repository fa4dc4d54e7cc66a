title: An application never becomes ready
minutes: 7
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Understand the primitives used to create robust, self-healing, application deployments
  CKAD:
    domain: Application Observability and Maintenance
    objective: Implement probes and health checks
lessons: ["5.3"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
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
          terminationGracePeriodSeconds: 2
          containers:
            - name: app
              image: slow-start:1
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5}
              livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, failureThreshold: 3}
    EOF
  - run 45s
goal: >-
  The program of the Deployment `<app>` in the namespace `<ns>` needs 40 s to start, but its pod never becomes ready.
  Repair the Deployment. Once the program runs, a hang must still be detected within 15 s. It must get no requests
  before it listens.
done: The application starts.
settle: 45
checks:
  - say: The pod is ready.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=1 --timeout=5s
  - harm: a program that hangs is no longer restarted in time
    probe: |
      kubectl get deployment <app> -n <ns> \
        -o jsonpath='{range ..livenessProbe}{.periodSeconds} {.failureThreshold} {.timeoutSeconds} {.initialDelaySeconds}{end}' |
        awk '$2 && $1 * $2 <= 15 && $3 * $2 <= 15 && $4 + 0 <= 120 {print "in time"}'
    prints: in time
  - harm: the pod now counts as ready before it listens
    probe: kubectl get deployment <app> -n <ns> -o jsonpath='{..readinessProbe}{..startupProbe}'
    prints: "?*"
  - harm: you replaced the program
    probe: kubectl get deployment <app> -n <ns> -o jsonpath='{..containers[*].image}{..containers[*].command}{..containers[*].args}'
    prints: slow-start:1
hints:
  - The events of the pod say who stops the container.
  - A startup probe holds the other probes back until it has succeeded once.
solution:
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          containers:
            - name: app
              startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, failureThreshold: 24}'
wrong:
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          containers: [{name: app, livenessProbe: {failureThreshold: 24}}]'
explanation: >-
  The liveness probe failed three times before the program listened, so the kubelet restarted it. A startup probe
  allows a long start and keeps the liveness probe strict. `initialDelaySeconds` works too, but always waits for the
  whole time.
