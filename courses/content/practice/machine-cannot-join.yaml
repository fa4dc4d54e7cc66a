title: A machine cannot join
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["9.2", "5.1"]
values:
  node: [worker-1, worker-2]
setup:
  - ssh cp-1 kubeadm token create --print-join-command | ssh <node> 'cat > ~/join.sh'
  - ssh <node> kubeadm reset -f
  - run 3s
  - kubectl delete node <node>
goal: >-
  The machine <node> should become a worker, but `sh ~/join.sh` fails there. Remove the cause, and join it to the
  cluster.
done: The machine has joined.
checks:
  - say: Both workers are ready.
    probe: kubectl wait --for=condition=Ready node/worker-1 node/worker-2 --timeout=20s
  - say: The new node runs pods.
    probe: |
      kubectl run <unique> --image=nginx --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "<node>"}}}' &&
      kubectl wait --for=condition=Ready pod/<unique> --timeout=40s && ssh <node> crictl pods | grep <unique>
hints:
  - Run the script on the machine. kubeadm first checks the machine, and then whether it can trust the cluster.
wrong:
  - ssh <node> '$(cat ~/join.sh) --ignore-preflight-errors=all'
causes:
  - say: IP forwarding was turned off.
    setup:
      - ssh <node> 'rm /etc/sysctl.d/k8s.conf; sysctl -w net.ipv4.ip_forward=0'
    checks:
      - harm: it does not forward the packets of its pods
        probe: ssh <node> cat /proc/sys/net/ipv4/ip_forward
        prints: "1"
    hints:
      - Set `net.ipv4.ip_forward = 1` in a file in `/etc/sysctl.d`, and load it with `sysctl --system`.
    solution:
      - ssh <node> 'echo net.ipv4.ip_forward = 1 > /etc/sysctl.d/k8s.conf; sysctl --system'
      - ssh <node> sh ~/join.sh
    explanation: >-
      A node routes packets between its pods and the network. Ignoring a preflight error hides the message, and leaves
      the problem.
  - say: The script had the hash of another cluster's CA.
    setup:
      - ssh <node> sed -i s/sha256:....../sha256:5e1f07/ ~/join.sh
    hints:
      - >-
        `kubeadm token create --print-join-command` on cp-1 prints a command that fits this cluster.
    solution:
      - ssh <node> sh ~/join.sh
      - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command)"
    explanation: >-
      The token proves to the cluster that the machine may join. The hash of the CA's public key proves to the machine
      that this is the right cluster.
