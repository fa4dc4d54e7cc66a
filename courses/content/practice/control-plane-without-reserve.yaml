title: The control plane has no reserve
minutes: 12
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["2.2", "2.3", "7.1"]
cluster: {control_planes: 3, workers: 1}
values:
  cp: [{name: cp-3, address: 192.168.1.3}, {name: cp-2, address: 192.168.1.2}]
goal: >-
  The cluster works, but monitoring warns that it would not survive the loss of cp-1. Repair the control plane, so
  that it would.
done: The control plane can lose a machine again.
checks:
  - harm: etcd does not have three members
    probe: etcdctl member list | grep -c started
    prints: "3"
  - say: The cluster accepts writes while cp-1 has no power.
    after: [fault power_off machine=cp-1, run 15s]
    probe: kubectl create configmap <unique> --server=https://<cp.name>:6443
  - say: The other two machines have the same data.
    probe: kubectl get configmap <unique> --server=https://cp-2:6443 && kubectl get configmap <unique> --server=https://cp-3:6443
hints:
  - >-
    Run `etcdctl endpoint health` on the workstation. Then read the log of the failing member with `crictl` on its
    machine.
  - >-
    The API server beside that member fails too, and the kubelet waits up to five minutes before its next start. Move
    its manifest away and back to start it at once.
wrong:
  - etcdctl member remove $(etcdctl member list | grep <cp.name> | cut -d, -f1)
causes:
  - say: The etcd member on <cp.name> could not find its key.
    setup:
      - ssh <cp.name> sed -i s,etcd/peer.key,etcd/peer-key.pem, /etc/kubernetes/manifests/etcd.yaml
      - run 20s
    hints:
      - Compare the paths in its manifest with the files in `/etc/kubernetes/pki/etcd`.
    solution:
      - ssh <cp.name> 'crictl logs --tail=3 $(crictl ps -lq --name etcd)'
      - ssh <cp.name> sed -i s/peer-key.pem/peer.key/ /etc/kubernetes/manifests/etcd.yaml
  - say: The etcd member on <cp.name> had lost its data.
    setup: [ssh <cp.name> 'rm -rf /var/lib/etcd/member; pkill etcd', run 20s]
    hints:
      - Remove the member and add it again with `etcdctl member`. Then start it with `--initial-cluster-state=existing`.
    solution:
      - ssh <cp.name> 'crictl logs --tail=3 $(crictl ps -lq --name etcd)'
      - ssh <cp.name> mv /etc/kubernetes/manifests/etcd.yaml /root/
      - etcdctl member remove $(etcdctl member list | grep <cp.name> | cut -d, -f1)
      - etcdctl member add <cp.name> --peer-urls=https://<cp.address>:2380
      - ssh <cp.name> "sed -i 's/^    - etcd$/&\n    - --initial-cluster-state=existing/' ~/etcd.yaml"
      - ssh <cp.name> mv ~/etcd.yaml /etc/kubernetes/manifests/
    explanation: >-
      A member without its data has forgotten its votes and the entries that it confirmed. So it must join as a new
      member. Its `--initial-cluster` must list all members, as `etcdctl member add` prints them.
explanation: >-
  Two of three members are a majority, so users do not notice the first failure. It still costs an API server,
  because each one uses only the member on its own machine. Removing the broken member is not enough, because the
  majority of two is still two.
