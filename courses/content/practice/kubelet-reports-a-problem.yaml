title: A kubelet cannot start pods
minutes: 7
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Understand extension interfaces (CNI, CSI, CRI, etc.)
lessons: ["5.2", "5.9", "9.2"]
values:
  node: [worker-1, worker-2]
goal: >-
  The kubelet of <node> runs, but reports that its node is not ready. Find out which of its plugin interfaces fails,
  and make the node run pods again, also after a reboot.
done: The node runs pods again.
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
    Read the message of the condition Ready. On the machine, `crictl info` shows whether the runtime (CRI) and the
    network (CNI) are ready.
wrong: [ssh <node> systemctl restart kubelet]
causes:
  - say: The configuration of the network plugin was deleted.
    setup: [ssh <node> rm /etc/cni/net.d/10-kindnet.conflist, run 25s]
    hints:
      - Compare `/etc/cni/net.d` on the two workers. The pod of the network plugin writes that file when it starts.
    solution:
      - ssh <node> 'crictl info; ls /etc/cni/net.d'
      - kubectl delete pod -n kube-system -l k8s-app=kindnet --field-selector spec.nodeName=<node>
  - say: containerd listened on another socket than the one that the kubelet uses.
    setup:
      - ssh <node> 'sed -i s/containerd.sock/runtime.sock/ /etc/containerd/config.toml; systemctl restart containerd'
      - run 45s
    hints:
      - Compare `containerRuntimeEndpoint` in `/var/lib/kubelet/config.yaml` with `/etc/containerd/config.toml`.
    solution:
      - ssh <node> crictl info
      - ssh <node> 'sed -i s/runtime.sock/containerd.sock/ /etc/containerd/config.toml; systemctl restart containerd'
explanation: >-
  The kubelet calls the container runtime through a socket (CRI). The runtime calls the network plugin that is
  configured in `/etc/cni/net.d` (CNI). A node needs both to be ready. A missing storage driver (CSI) affects only the
  pods that use its volumes.
