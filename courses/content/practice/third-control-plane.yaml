title: Add a control plane node
minutes: 10
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Implement and configure a highly-available control plane
lessons: ["7.1", "2.3", "9.2"]
cluster: {control_planes: 3, workers: 1}
values:
  node: [cp-3, cp-2]
setup: [ssh <node> kubeadm reset -f, run 10s, kubectl delete node <node>, run 10s]
goal: >-
  This cluster has two control plane nodes behind a load balancer. Add the machine <node> as the third, so that the
  cluster survives the loss of one. Its packages are installed.
done: The control plane is highly available.
checks:
  - harm: etcd does not have three members
    probe: etcdctl member list | grep -c started
    prints: "3"
  - say: <node> is a ready control plane node.
    probe: kubectl get node <node> --no-headers
    prints: "* Ready *control-plane*"
  - say: The cluster accepts writes while cp-1 has no power.
    after: [fault power_off machine=cp-1, run 15s]
    probe: kubectl create configmap <unique> --server=https://<node>:6443
hints:
  - >-
    A control plane node needs the keys of the CAs. `kubeadm init phase upload-certs --upload-certs` on cp-1 stores
    them in a Secret, and prints the key that decrypts them.
  - Add `--control-plane` and `--certificate-key` to the command from `kubeadm token create --print-join-command`.
solution:
  - key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)
  - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command) --control-plane --certificate-key $key"
wrong:
  - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command)"
  - kubectl label node <node> node-role.kubernetes.io/control-plane=
explanation: >-
  With two members, etcd needs both for every write. With three it still needs two, so one may fail. The role in
  `kubectl get nodes` is only a label.
