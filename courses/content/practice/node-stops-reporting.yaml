title: A node has stopped reporting
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["5.1", "6.2", "1.2", "9.4"]
values:
  node: [worker-1, worker-2]
  port: ["8443", "6433", "443"]
goal: >-
  The machine <node> is up, but its Node gets no updates. Make it run pods again, also after a reboot. It must have no
  more rights in the cluster than any other node.
done: The node reports again.
checks:
  - say: Both workers are ready.
    probe: kubectl wait --for=condition=Ready node/worker-1 node/worker-2 --timeout=20s
  - say: The node runs new pods, also after a reboot.
    after: [ssh <node> reboot, run 30s]
    probe: |
      kubectl run <unique> --image=nginx --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "<node>"}}}' &&
      kubectl wait --for=condition=Ready pod/<unique> --timeout=40s && ssh <node> crictl pods | grep <unique>
  - harm: its kubelet no longer signs in as system:node:<node>
    probe: |
      ssh <node> kubectl auth whoami --kubeconfig \
        $(ssh <node> ps aux | grep 'bin/kubelet ' | sed -E 's/.* --kubeconfig[= ]([^ ]+).*/\1/')
    prints: "*Username* system:node:<node>*Groups* ?system:nodes system:authenticated?*"
  - harm: its kubelet has more rights than a node needs
    grants: []
hints:
  - Read the kubelet's journal. Does it reach the API server, and does the server accept it?
  - >-
    `/etc/kubernetes/kubelet.conf` has the address of the server and names the kubelet's certificate. Compare with the
    other worker.
wrong:
  - scp cp-1:/etc/kubernetes/admin.conf .
  - scp admin.conf <node>:/etc/kubernetes/kubelet.conf
  - ssh <node> systemctl restart kubelet
causes:
  - say: The kubelet's kubeconfig had the wrong port of the API server.
    setup:
      - ssh <node> 'sed -i s/:6443/:<port>/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
      - run 60s
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - ssh <node> 'sed -i s/:<port>/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
  - say: The kubelet's client certificate was deleted.
    setup:
      - ssh <node> 'rm /var/lib/kubelet/pki/kubelet-client-current.pem; systemctl restart kubelet'
      - run 60s
    hints:
      - >-
        A kubelet gets a new certificate when its machine joins the cluster again. `kubeadm kubeconfig user` on cp-1
        can also issue one.
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - ssh <node> kubeadm reset -f
      - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command)"
    another:
      - ssh <node> kubeadm reset -f
      - kubectl delete node <node>
      - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command)"
explanation: >-
  A kubelet is a client of the API server, with the user name `system:node:NAME`. With that name it may read only the
  Secrets of its own pods. A copy of `admin.conf` would give the whole cluster to anyone who breaks into this machine.
