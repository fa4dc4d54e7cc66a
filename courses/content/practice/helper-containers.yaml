title: Add two helper containers
minutes: 9
exams:
  CKAD:
    domain: Application Design and Build
    objective: Understand multi-container Pod design patterns (e.g. sidecar, init and others)
lessons: ["5.2", "5.5"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  text: [Open today, Sale on Friday]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=nginx
goal: |
  The Deployment `<app>` in the namespace `<ns>` serves the files in `/usr/share/nginx/html`. Add two containers with
  the image `busybox`:

  - `prepare` writes `<text>` to `index.html` there, and ends before nginx starts.
  - `clock` runs beside nginx, and writes the output of `date` to `time.txt` there every 5 s.
done: The three containers work together.
checks:
  - say: The pod is ready.
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=45s &&
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=1 --timeout=5s
  - say: prepare has ended before nginx started.
    probe: kubectl get pods -n <ns> -o jsonpath='{.items[*].status.initContainerStatuses[?(@.name=="prepare")].state.terminated.reason}'
    prints: "*Completed*"
  - say: nginx serves the text.
    probe: kubectl exec deployment/<app> -n <ns> -c nginx -- curl -s http://localhost/
    prints: <text>
  - say: time.txt keeps changing.
    probe: |
      fetch() { kubectl exec deployment/<app> -n <ns> -c nginx -- curl -sf http://localhost/time.txt; }
      kubectl exec deployment/<app> -n <ns> -c clock -- true &&
      before=$(fetch) && sleep 7 && test "$before" != "$(fetch)"
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - Each container has its own files. Mount one `emptyDir` volume in all three.
  - >-
    `prepare` belongs in `initContainers`. A sidecar is an init container with `restartPolicy: Always`, or a second
    ordinary container.
solution:
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          volumes: [{name: pages, emptyDir: {}}]
          initContainers:
            - name: prepare
              image: busybox
              command: [sh, -c, "echo <text> > /pages/index.html"]
              volumeMounts: [{name: pages, mountPath: /pages}]
            - name: clock
              image: busybox
              restartPolicy: Always
              command: [sh, -c, "while true; do date > /pages/time.txt; sleep 5; done"]
              volumeMounts: [{name: pages, mountPath: /pages}]
          containers:
            - name: nginx
              volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]'
another:
  - |
    cat > helpers.yaml <<EOF
    spec:
      template:
        spec:
          volumes: [{name: html, emptyDir: {medium: Memory}}]
          initContainers:
          - name: clock
            image: busybox
            restartPolicy: Always
            workingDir: /html
            command: [sh, -c, 'while :; do date | tee time.txt; sleep 5; done']
            volumeMounts: [{name: html, mountPath: /html}]
          - name: prepare
            image: busybox
            args: [/bin/sh, -ec, 'printf "%s" "<text>" > /html/index.html']
            volumeMounts: [{name: html, mountPath: /html}]
          containers:
          - name: nginx
            volumeMounts: [{name: html, mountPath: /usr/share/nginx/html, readOnly: true}]
    EOF
  - kubectl -n <ns> patch deploy <app> --patch-file helpers.yaml
wrong:
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          initContainers:
            - name: prepare
              image: busybox
              command: [sh, -c, "mkdir -p /usr/share/nginx/html; echo <text> > /usr/share/nginx/html/index.html"]'
explanation: >-
  The containers of a pod share its network, but only those files that are on a common volume. Init containers run one
  after the other. A sidecar among them keeps running, and is stopped after the main containers.
