title: A node is lost after some tuning
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["5.1", "5.2"]
values:
  node: [worker-1, worker-2]
  pods: ["60", "80", "90"]
setup:
  - |
    ssh <node> 'echo "maxPods: <pods>" >> /var/lib/kubelet/config.yaml'
goal: >-
  A colleague changed several settings on <node>, and the node has not been ready since. Make it run pods again, also
  after a reboot. Keep its new limit of <pods> pods.
done: The node is ready again.
checks:
  - say: Both workers are ready.
    probe: kubectl wait --for=condition=Ready node/worker-1 node/worker-2 --timeout=20s
  - say: The node runs new pods, also after a reboot.
    after: [ssh <node> reboot, run 30s]
    probe: |
      kubectl run <unique> --image=nginx --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "<node>"}}}' &&
      kubectl wait --for=condition=Ready pod/<unique> --timeout=40s && ssh <node> crictl pods | grep <unique>
  - harm: its limit of <pods> pods is gone
    probe: kubectl get node <node> -o jsonpath='{.status.capacity.pods}'
    prints: <pods>
  - harm: its kubelet can no longer verify the certificates of its clients
    probe: ssh <node> 'cat /var/lib/kubelet/config.yaml; ps aux' | grep -E '^[^#]*(clientCAFile|client-ca-file)'
hints:
  - A service that fails at its start says why. Run `journalctl -u kubelet -n 20` on the machine.
  - >-
    `systemctl cat kubelet` names every file from which the kubelet gets settings. Compare them with those of the
    other worker.
wrong: [ssh <node> systemctl daemon-reload, ssh <node> systemctl restart kubelet]
causes:
  - say: The kubelet's configuration named a CA file that does not exist.
    setup:
      - ssh <node> 'sed -i s,pki/ca.crt,pki/client-ca.crt, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - run 60s
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - ssh <node> 'sed -i s/client-ca.crt/ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
    wrong:
      - scp cp-1:/var/lib/kubelet/config.yaml .
      - scp config.yaml <node>:/var/lib/kubelet/config.yaml
      - ssh <node> systemctl restart kubelet
  - say: The kubelet looked for the container runtime at the wrong socket.
    setup:
      - ssh <node> 'sed -i s,containerd/containerd.sock,crio/crio.sock, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - run 60s
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - ssh <node> 'sed -i s,crio/crio.sock,containerd/containerd.sock, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
    another:
      - ssh <node> "sed -i '/^containerRuntimeEndpoint/d' /var/lib/kubelet/config.yaml"
      - run 10s
  - say: /etc/default/kubelet passed a flag that the kubelet no longer has.
    setup:
      - ssh <node> 'echo KUBELET_EXTRA_ARGS=--network-plugin=cni > /etc/default/kubelet; systemctl restart kubelet'
      - run 60s
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - ssh <node> 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl restart kubelet'
explanation: >-
  The kubelet reads its flags and `/var/lib/kubelet/config.yaml` when it starts, and exits if it cannot use them.
  systemd tries again every 10 s, so the reason is always near the end of the journal.
