# Scenarios with `alone` disturb the worker. They take turns, after all others.
name: restart-back-off
lasts: 420
steps:
- make: {Pod: crash, run: "sleep 5; exit 1", pod: &always {restartPolicy: Always}}
- {until: 'pods status.containerStatuses[app].state.waiting.message=back-off.2m40s.* 1', seconds: 400}
- look: pods events
- k: get pods
- {until: 'pods status.containerStatuses[app].state.waiting.message=back-off.5m0s.* 1', seconds: 400}
- runs: crash
- trace: pods status.phase
---
name: restart-policies
steps:
- make:
  - {Pod: always, run: "sleep 5", pod: {restartPolicy: Always}}
  - {Pod: on-failure, run: "sleep 5", pod: {restartPolicy: OnFailure}}
  - {Pod: never, run: "sleep 5; echo broken > /dev/termination-log; exit 3"}
- {until: 'pods status.containerStatuses[app].state.waiting.message=back-off.1m20s.* 1', seconds: 300}
- look: pods events
- k: get pods
- runs: always
---
name: restart-shown
steps:
- make: {Pod: crash, run: "sleep 5; exit 1", pod: {restartPolicy: Always}}
- {until: 'pods status.containerStatuses[app].restartCount=4 1', seconds: 300}
- trace: pods status.containerStatuses[app].restartCount status.containerStatuses[app].state.terminated.reason status.containerStatuses[app].state.waiting.reason
---
name: restart-missing-command
steps:
- make: {Pod: typo, container: {image: "busybox:1.36", command: [serve]}, pod: {restartPolicy: Always}}
- {until: 'pods status.containerStatuses[app].state.waiting.message=back-off.1m20s.* 1', seconds: 300}
- look: pods events
---
name: restart-init-container
steps:
- make:
    Pod: init
    run: sleep 3600
    pod: {restartPolicy: Always, initContainers: [{name: setup, image: "busybox:1.36", command: [sh, -c, "sleep 5; exit 2"]}]}
- {until: 'pods status.initContainerStatuses[setup].state.waiting.message=back-off.1m20s.* 1', seconds: 300}
- look: pods events
- k: get pods
---
name: probe-liveness
steps:
- make:
    Pod: web
    run: "touch /tmp/ok; httpd -f -p 8080 -h /tmp & sleep 25; rm /tmp/ok; sleep 3600"
    container: {livenessProbe: {httpGet: {path: /ok, port: 8080}, initialDelaySeconds: 10, periodSeconds: 5, timeoutSeconds: 5}}
    pod: {restartPolicy: Always, terminationGracePeriodSeconds: 5}
- {until: 'pods status.containerStatuses[app].restartCount=2 1', seconds: 190}
- look: pods events
- runs: web
---
name: probe-liveness-back-off
lasts: 260
steps:
- make:
    Pod: web
    run: sleep 3600
    container: {livenessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 20, periodSeconds: 2}}
    pod: {restartPolicy: Always, terminationGracePeriodSeconds: 2}
- {until: 'pods status.containerStatuses[app].restartCount=5 1', seconds: 400}
- runs: web
---
name: probe-readiness
steps:
- make:
    Pod: web
    run: "httpd -f -p 8080 -h /tmp & sleep 20; touch /tmp/ok; sleep 20; rm /tmp/ok; sleep 3600"
    container: {readinessProbe: {httpGet: {path: /ok, port: 8080}, initialDelaySeconds: 10, periodSeconds: 5, timeoutSeconds: 5}}
- until: pods status.conditions[Ready].status=True 1
- mark: ready
- look: pods
- {until: 'pods status.conditions[Ready].status=False 1', takes: [24, 40]}
- look: pods events
- k: get pods
---
name: probe-startup
steps:
- make:
  - Pod: slow
    run: "sleep 25; httpd -f -p 8080"
    container:
      startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, failureThreshold: 12}
      livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 1}
  - Pod: stuck
    run: sleep 3600
    container: {startupProbe: {httpGet: {port: 8080}, periodSeconds: 5}}
    pod: {terminationGracePeriodSeconds: 5}
- until: pods/slow status.conditions[Ready].status=True 1
- until: pods/stuck status.phase=Failed 1
- {look: pods events, quiet: 8}
- trace: pods status.phase status.containerStatuses[app].started status.containerStatuses[app].ready
---
name: probe-commands
steps:
- make:
  - {Pod: fails, run: sleep 3600, container: {readinessProbe: {exec: {command: [cat, /tmp/ok]}, periodSeconds: 20, timeoutSeconds: 15}}}
  - {Pod: hangs, run: sleep 3600, container: {readinessProbe: {exec: {command: [sleep, "60"]}, periodSeconds: 20, timeoutSeconds: 8}}}
  - {Pod: missing, run: sleep 3600, container: {livenessProbe: {exec: {command: [check]}, periodSeconds: 20, timeoutSeconds: 15, failureThreshold: 1}}}
- until: pods status.phase=Running 3
- sleep: 50
- look: events
- k: get pods
---
name: out-of-memory
steps:
- make:
  - {Pod: grows, run: "sleep 5; exec tail /dev/zero", container: &limited {resources: {limits: {memory: 32Mi}}}, pod: {restartPolicy: Always}}
- {until: 'pods status.containerStatuses[app].state.waiting.message=back-off.40s.* 1', seconds: 300}
- look: pods events
- k: get pods
- runs: grows
- make: {Pod: child, run: "sleep 5; tail /dev/zero; sleep 3600", container: *limited}
- until: pods/child status.phase=Failed 1
- k: get pod child
---
name: out-of-memory-in-the-shell
steps:
- make: {Pod: grows, run: "sleep 5; x=a; while true; do x=$x$x; done", container: {resources: {limits: {memory: 32Mi}}}}
- until: pods status.phase=Failed 1
- k: get pods
  differs: A variable of the simulated shell cannot grow beyond 64 KiB. The shell then fails, and is not OOMKilled.
---
name: termination-signal
steps:
- make:
  - {Pod: handles, run: "trap 'exit 0' TERM; sleep 3600 & wait"}
  - {Pod: ignores, run: sleep 3600}
- until: pods status.phase=Running 2
- sleep: 5
- k: delete pod handles --wait=false
- {until: pods/handles 0, takes: [0, 15]}
- k: delete pod ignores --wait=false
- sleep: 10
- k: get pods
- {until: pods/ignores 0, takes: [19, 35]}  # after the 10 s above
- trace: pods status.phase status.containerStatuses[app].state.terminated.exitCode
- look: events
---
name: termination-hooks
steps:
- make:
  - {Pod: pauses, run: &handles "trap 'exit 0' TERM; sleep 3600 & wait", container: {lifecycle: {preStop: {sleep: {seconds: 10}}}}}
  - {Pod: overruns, run: sleep 3600, container: {lifecycle: {preStop: {exec: {command: [sleep, "600"]}}}}, pod: {terminationGracePeriodSeconds: 15}}
  - {Pod: fails, run: *handles, container: {lifecycle: {preStop: {exec: {command: [sh, -c, "echo no; exit 1"]}}}}}
- until: pods status.phase=Running 3
- sleep: 5
- k: delete pod pauses --wait=false
- {until: pods/pauses 0, takes: [10, 25]}
- k: delete pod overruns --wait=false
- {until: pods/overruns 0, takes: [17, 32]}
- k: delete pod fails --wait=false
- {until: pods/fails 0, takes: [0, 15]}
- trace: pods status.phase status.containerStatuses[app].state.terminated.exitCode
- look: events
---
name: termination-forced
steps:
- make: {Pod: ignores, run: exec sleep 7001}
- until: pods status.phase=Running 1
- sleep: 5
- k: delete pod ignores --force
- sleep: 15
- ssh: pgrep -f 'sleep 700[1]' | wc -l
- sleep: 30
- ssh: pgrep -f 'sleep 700[1]' | wc -l
---
name: static-pod
steps:
- static: {Pod: file, run: "trap 'exit 0' TERM; sleep 3600 & wait", pod: {restartPolicy: Always}}
- until: pods status.phase=Running 1
- look: pods events
- k: get pod file-worker-1 -o jsonpath='{.metadata.annotations} {.metadata.ownerReferences}'
- k: delete pod file-worker-1 --wait=false
- sleep: 20
- k: get pods
- sleep: 80
- k: get pods
- static: {Pod: file, run: "trap 'exit 0' TERM; sleep 3601 & wait", pod: {restartPolicy: Always}}
- until: pods spec.containers[app].command=.*3601.* status.phase=Running 1
- k: get pods
- ssh: rm /etc/kubernetes/manifests/file.yaml
- {until: pods 0, takes: [0, 25]}
- look: events
---
name: static-pod-slow-to-stop
steps:
- static: {Pod: slow, run: sleep 3600, pod: {restartPolicy: Always}}
- {until: pods status.phase=Running 1, pause: 5}
- {ssh: rm /etc/kubernetes/manifests/slow.yaml, pause: 15}
- k: get pods
- {until: pods 0, takes: [14, 35]}
---
name: static-pod-killed
lasts: 200
steps:
- static: {Pod: killed, run: exec sleep 7002, pod: {restartPolicy: Always, hostNetwork: true}}
- {until: pods status.phase=Running 1, pause: 5}
- ssh: pkill -KILL -f 'sleep 700[2]'
- {until: 'pods status.containerStatuses[app].restartCount=1 1', pause: 5}
- ssh: pkill -KILL -f 'sleep 700[2]'
- {until: 'pods status.containerStatuses[app].restartCount=2 1', pause: 5}
- ssh: pkill -KILL -f 'sleep 700[2]'
- until: pods status.containerStatuses[app].restartCount=3 1
- runs: killed-worker-1
- look: pods events
- ssh: rm /etc/kubernetes/manifests/killed.yaml
---
name: static-pod-frozen
lasts: 300
steps:
- static:
    Pod: frozen
    run: touch /tmp/livez; exec httpd -f -p 7003 -h /tmp
    container:  # the probes of kubeadm's API server
      livenessProbe: {httpGet: {path: /livez, port: 7003}, initialDelaySeconds: 10, timeoutSeconds: 15, failureThreshold: 8}
      readinessProbe: {httpGet: {path: /livez, port: 7003}, initialDelaySeconds: 10, periodSeconds: 1, timeoutSeconds: 15}
    pod: {restartPolicy: Always, hostNetwork: true}
- until: pods status.conditions[Ready].status=True 1
- ssh: pkill -STOP -f 'httpd -f -p 700[3]'
- {until: 'pods status.conditions[Ready].status=False 1', takes: [44, 60]}
- {until: 'pods status.containerStatuses[app].restartCount=1 1', takes: [149, 180]}
- runs: frozen-worker-1
- look: events
  differs: A real kubelet goes on probing a container that has ended until it notices the next one.
  lines: connection refused
- ssh: rm /etc/kubernetes/manifests/frozen.yaml
---
name: kubelet-killed
alone: worker
steps:
- make: {Pod: web, run: exec httpd -f -p 8080, container: {readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 5, timeoutSeconds: 5}}, pod: &quick {restartPolicy: Always, terminationGracePeriodSeconds: 2}}
- until: pods status.conditions[Ready].status=True 1
- ssh: systemctl status kubelet -n 0
  differs: The simulated systemd does not measure resource use or duration, and has no invocation IDs.
  lines: '^ *(Invocation|Tasks|Memory|Mem peak|CPU|Duration): '
- ssh: pkill -KILL -x kubelet; sleep 2; systemctl status kubelet -n 0
  differs: The simulated systemd does not measure resource use or duration, and has no invocation IDs.
  lines: '^ *(Invocation|Tasks|Memory|Mem peak|CPU|Duration): '
- ssh: systemctl is-active kubelet
- sleep: 12
- ssh: systemctl is-active kubelet
- ssh: journalctl -u kubelet --since -20s | grep -F 'systemd[1]'
  differs: The simulated systemd does not measure resource use.
  lines: Consumed
- sleep: 45
- k: get nodes worker-1 --no-headers
- look: pods events
- trace: pods status.phase status.conditions[Ready].status
---
name: kubelet-stopped
alone: worker
steps:
- make:
  - {Pod: stays, run: exec sleep 7004, pod: &quick {restartPolicy: Always, terminationGracePeriodSeconds: 2}}
  - {Pod: dies, run: exec sleep 7005, pod: *quick}
  - {Pod: deleted, run: exec sleep 7006, pod: *quick}
- until: pods status.conditions[Ready].status=True 3
- ssh: systemctl stop kubelet; journalctl -u kubelet --since -10s | grep -F 'systemd[1]'
  differs: The simulated systemd does not measure resource use.
  lines: Consumed
- {until: 'nodes/worker-1 status.conditions[Ready].status=Unknown 1', takes: [38, 60]}
- ssh: systemctl status kubelet -n 0
  differs: The simulated systemd does not measure resource use or duration, and has no invocation IDs.
  lines: '^ *(Invocation|Tasks|Memory|Mem peak|CPU|Duration): '
- ssh: pkill -KILL -f 'sleep 700[5]'
- {k: delete pod deleted --wait=false, pause: 8}
- ssh: pgrep -f 'sleep 700[456]' | wc -l
- k: get pods
- ssh: systemctl start kubelet
- {until: 'nodes/worker-1 status.conditions[Ready].status=True 1', takes: [0, 30]}
- until: pods/deleted 0
- until: pods/dies status.containerStatuses[app].restartCount=1 1
- {look: pods events, quiet: 8}
---
name: kubelet-frozen
alone: worker
steps:
- make: {Pod: stays, run: sleep 3600, pod: {restartPolicy: Always, terminationGracePeriodSeconds: 2}}
- until: pods status.conditions[Ready].status=True 1
- ssh: pkill -STOP -x kubelet
- {until: 'nodes/worker-1 status.conditions[Ready].status=Unknown 1', takes: [38, 60], pause: 8}
- ssh: systemctl is-active kubelet
- look: pods
- ssh: pkill -CONT -x kubelet
- {until: 'nodes/worker-1 status.conditions[Ready].status=True 1', takes: [0, 15]}
- {until: 'pods status.conditions[Ready].status=True 1', takes: [0, 20]}
- k: get pods
---
name: kubelet-fails-to-start
alone: worker
steps:
- ssh: mv /var/lib/kubelet/config.yaml /opt; systemctl restart kubelet
- sleep: 7
- ssh: systemctl status kubelet -n 0
  differs: The simulated systemd does not measure resource use or duration, and has no invocation IDs.
  lines: '^ *(Invocation|Tasks|Memory|Mem peak|CPU|Duration): '
- ssh: journalctl -u kubelet -n 4
- ssh: systemctl stop kubelet; systemctl status kubelet -n 0
  differs: The simulated systemd does not measure resource use or duration, and has no invocation IDs.
  lines: '^ *(Invocation|Tasks|Memory|Mem peak|CPU|Duration): '
- ssh: mv /opt/config.yaml /var/lib/kubelet; systemctl start kubelet
- sleep: 25
- ssh: systemctl is-active kubelet
---
name: containerd-killed
alone: worker
steps:
- make: {Pod: stays, run: sleep 3600, pod: {restartPolicy: Always, terminationGracePeriodSeconds: 2}}
- until: pods status.conditions[Ready].status=True 1
- ssh: pkill -KILL -x containerd; sleep 1; systemctl status containerd -n 0 | grep -E 'Active|Main PID'
- sleep: 45
- ssh: systemctl is-active containerd kubelet
- ssh: journalctl -u containerd --since -55s | grep -F 'systemd[1]'
  unique: true
  differs: The simulated systemd does not measure resource use, wait for a start, or see the shims.
  lines: Consumed|Starting|containerd-shim|unclean termination
- k: get nodes worker-1 --no-headers
- look: pods events
---
name: containerd-stopped
alone: worker
steps:
- make:
  - {Pod: stays, run: exec sleep 7007, container: {livenessProbe: {exec: {command: ["true"]}, timeoutSeconds: 8}}, pod: &quick {restartPolicy: Always, terminationGracePeriodSeconds: 2}}
  - {Pod: dies, run: exec sleep 7008, pod: *quick}
- until: pods status.conditions[Ready].status=True 2
- ssh: systemctl stop containerd
- make: {Pod: new, run: sleep 3600, pod: *quick}
- {sleep: 10}
- k: get pods
- {until: 'nodes/worker-1 status.conditions[Ready].status=False 1', takes: [12, 35]}  # after the 10 s above
- ssh: systemctl status containerd -n 0 | grep -E 'Active|Main PID'
- ssh: pkill -KILL -f 'sleep 700[8]'
- sleep: 15
- ssh: pgrep -f 'sleep 700[78]' | wc -l
- {look: nodes/worker-1, only: 'conditions\[Ready\]'}
- k: get pods
- k: get node worker-1 -o jsonpath='{.spec.taints[*].effect} {.status.nodeInfo.containerRuntimeVersion}'
- ssh: systemctl is-active kubelet
- ssh: systemctl start containerd
- {until: 'nodes/worker-1 status.conditions[Ready].status=True 1', takes: [0, 35]}
- until: pods/dies status.containerStatuses[app].restartCount=1 1
- until: pods status.conditions[Ready].status=True 3
- k: get pods
- look: pods events
  differs: The real containerd forgot the exit code of a container that ended while it was stopped.
  lines: '^dies .*lastState.terminated.(exitCode|reason) '
---
name: containerd-frozen
alone: worker
steps:
- make: {Pod: stays, run: sleep 3600, pod: {restartPolicy: Always, terminationGracePeriodSeconds: 2}}
- until: pods status.conditions[Ready].status=True 1
- ssh: pkill -STOP -x containerd
- {until: 'nodes/worker-1 status.conditions[Ready].status=False 1', takes: [115, 140], pause: 8}
- {look: nodes/worker-1, only: 'conditions\[Ready\]'}
- ssh: systemctl is-active containerd kubelet
- k: get pods
- ssh: pkill -CONT -x containerd
- {until: 'nodes/worker-1 status.conditions[Ready].status=True 1', takes: [0, 25]}
- until: pods status.conditions[Ready].status=True 1
- k: get pods
