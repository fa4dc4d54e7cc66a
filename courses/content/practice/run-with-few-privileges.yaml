title: Run with few privileges
minutes: 8
exams:
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Understand Application Security (SecurityContexts, Capabilities, etc.)
lessons: ["1.5", "1.2"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  user: ["10001", "2000", "4711"]
setup:
  - kubectl create namespace <ns>
  - kubectl label namespace <ns> pod-security.kubernetes.io/enforce=restricted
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
          containers: [{name: app, image: busybox, command: [sh, -c, "date > /tmp/started && sleep 1d"]}]
    EOF
goal: >-
  The namespace `<ns>` enforces the Pod Security Standard `restricted`, so the Deployment `<app>` has no pod. Make it
  comply. It must run as user <user> with a read-only root file system, and still be able to write to `/tmp`.
done: The pod runs.
checks:
  - say: The program runs as user <user>.
    probe: kubectl exec deployment/<app> -n <ns> -- id -u
    prints: <user>
  - say: Its root file system is read-only.
    probe: |
      kubectl get deployment <app> -n <ns> \
        -o jsonpath='{range .spec.template.spec.containers[*]}{.securityContext.readOnlyRootFilesystem};{end}'
    prints: true;
  - say: It can write to /tmp.
    probe: kubectl exec deployment/<app> -n <ns> -- touch /tmp/<unique>
  - harm: you got around the standard instead of meeting it
    probe: |
      kubectl get namespace <ns> --show-labels | grep enforce=restricted &&
      kubectl delete pods -n <ns> -l app=<app> && sleep 8 && kubectl exec deployment/<app> -n <ns> -- true
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: [..image, ..command]
  - harm: the standard is no longer enforced
    probe: kubectl run <unique> -n <ns> --image=nginx --dry-run=server
    prints: "*orbidden*PodSecurity*restricted*"
hints:
  - >-
    `kubectl events -n <ns>` names every field that is missing.
  - All these fields fit into the `securityContext` of the container. Mount an `emptyDir` at `/tmp`.
solution:
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          volumes: [{name: tmp, emptyDir: {}}]
          containers:
            - name: app
              volumeMounts: [{name: tmp, mountPath: /tmp}]
              securityContext:
                runAsUser: <user>
                runAsNonRoot: true
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
                seccompProfile: {type: RuntimeDefault}'
wrong:
  - kubectl label namespace <ns> pod-security.kubernetes.io/enforce-
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          volumes: [{name: tmp, emptyDir: {}}]
          containers:
            - name: app
              volumeMounts: [{name: tmp, mountPath: /tmp}]
              securityContext: {runAsUser: <user>, readOnlyRootFilesystem: true}'
explanation: >-
  Pod Security admission refuses pods, and never changes them. The level `restricted` needs four settings: not root,
  no privilege escalation, all capabilities dropped, and a seccomp profile. A read-only root file system does not
  apply to volumes.
