title: A node is lost after a system update
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["5.1", "5.2"]
values:
  node: [worker-1, worker-2]
goal: >-
  A script updated the software on one worker, and the node did not come back. Make it run pods again, also after a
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
    Run `systemctl status kubelet` and `journalctl -u kubelet -n 20` on the machine. Does the kubelet fail, or can
    systemd not even execute it?
wrong: [ssh <node> reboot, run 30s]
causes:
  - say: The kubelet's unit named a path at which there is no program.
    setup:
      - ssh <node> sed -i s,/usr/bin/kubelet,/opt/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
      - ssh <node> 'systemctl daemon-reload; systemctl restart kubelet'
      - run 60s
    hints:
      - Compare the last `ExecStart` in `systemctl cat kubelet` with `which kubelet`.
    solution:
      - ssh <node> systemctl status kubelet
      - ssh <node> sed -i s,/opt/bin/,/usr/bin/, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
      - ssh <node> 'systemctl daemon-reload; systemctl restart kubelet'
    explanation: >-
      The status 203/EXEC means that systemd could not execute the program. systemd keeps units in memory, so a
      changed file needs `systemctl daemon-reload`.
  - say: The new configuration of containerd disabled its CRI plugin.
    setup:
      - ssh <node> "sed -i 's/^disabled_plugins.*/disabled_plugins = [\"cri\"]/' /etc/containerd/config.toml"
      - ssh <node> 'systemctl restart containerd; systemctl restart kubelet'
      - run 60s
    hints:
      - containerd runs, but does `crictl ps` work? Read `/etc/containerd/config.toml`.
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - ssh <node> sed -i /^disabled_plugins/d /etc/containerd/config.toml
      - ssh <node> 'systemctl restart containerd; systemctl restart kubelet'
    explanation: >-
      The kubelet talks to containerd through the Container Runtime Interface (CRI). Docker does not need that plugin,
      so some packages of containerd disable it.
