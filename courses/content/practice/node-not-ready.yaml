title: A node is not ready
minutes: 5
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["5.1", "5.2", "6.2"]
values:
  node: [worker-1, worker-2]
goal: >-
  One worker has not been ready since last night's maintenance. Make it run pods again. The repair must survive a
  reboot.
done: The node is ready again.
checks:
  - say: Both workers are ready.
    probe: kubectl wait --for=condition=Ready node/worker-1 node/worker-2 --timeout=20s
  - say: The node runs new pods, also after a reboot.
    after: [ssh <node> reboot, run 30s]
    probe: |
      kubectl run <unique> --image=nginx --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "<node>"}}}' &&
      kubectl wait --for=condition=Ready pod/<unique> --timeout=40s && ssh <node> crictl pods | grep <unique>
hints:
  - >-
    `kubectl describe node` shows the conditions. `Unknown` means that the kubelet is silent. `False` means that it
    reports a problem.
  - Log in with `ssh <node>`, and run `systemctl status kubelet containerd`. Read the lines Loaded and Active.
causes:
  - say: The kubelet was stopped and disabled.
    setup: [ssh <node> systemctl disable --now kubelet, run 60s]
    solution: [ssh <node> systemctl status kubelet, ssh <node> systemctl enable --now kubelet]
    wrong: [ssh <node> systemctl start kubelet]
  - say: The container runtime was stopped and disabled.
    setup: [ssh <node> systemctl disable --now containerd, run 60s]
    solution: [ssh <node> systemctl status containerd, ssh <node> systemctl enable --now containerd]
    another:
      - ssh <node> 'sudo systemctl enable containerd.service && sudo reboot'
      - run 60s
    wrong: [ssh <node> systemctl restart kubelet]
explanation: >-
  A node needs two services, the kubelet and the container runtime. `systemctl start` runs a service now, and
  `systemctl enable` runs it at every boot. `enable --now` does both.
