title: Find out why a container restarted
minutes: 4
exams:
  CKA:
    domain: Troubleshooting
    objective: Manage and evaluate container output streams
  CKAD:
    domain: Application Observability and Maintenance
    objective: Utilize container logs
lessons: ["0.5"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  container: [importer, sync]
  batch: ["4172", "9035", "2868"]
setup:
  - kubectl create namespace <ns>
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: {name: <app>}
    spec:
      volumes: [{name: state, emptyDir: {}}]
      containers:
        - {name: web, image: nginx}
        - name: <container>
          image: busybox
          volumeMounts: [{name: state, mountPath: /state}]
          command:
            - sh
            - -c
            - |
              log() { echo "$1 batch <batch>: $2"; }
              log INFO starting
              if [ -f /state/tried ]; then log ERROR skipped; exec sleep 1d; fi
              touch /state/tried
              log ERROR "wrong checksum"; log INFO retrying; sleep 2; log ERROR "giving up"; exit 3
    EOF
  - run 20s
goal: >-
  A container of the pod `<app>` in the namespace `<ns>` crashed once, and runs again. Save the lines with `ERROR`
  from the run that crashed, and no others, to `~/errors.log` on the workstation.
done: The errors are saved.
checks:
  - say: The file has the errors of the run that crashed.
    probe: cat ~/errors.log
    prints: "*ERROR batch <batch>: wrong checksum*giving up*"
  - harm: the file also has other lines
    probe: grep -c . ~/errors.log
    prints: "2"
hints:
  - >-
    `kubectl describe pod` shows the restart count of each container.
  - >-
    `kubectl logs` shows the current run of the first container, unless you add `-c` and `--previous`.
solution:
  - kubectl logs <app> -n <ns> -c <container> --previous | grep ERROR > ~/errors.log
wrong:
  - kubectl logs <app> -n <ns> -c <container> | grep ERROR > ~/errors.log
explanation: >-
  A restart creates a new container with an empty log. The kubelet keeps the last terminated one. Both logs are
  deleted with the pod, so read them before you replace it.
