title: Create a cluster with kubeadm
minutes: 10
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Create and manage Kubernetes clusters using kubeadm
lessons: ["9.2", "0.1"]
cluster: {start: machines, hidden: ""}
values:
  node: [worker-1, worker-2]
  name: [api.example.com, k8s.example.org, cluster.example.net]
setup:
  - |
    for machine in cp-1 <node>; do ssh $machine '
    echo net.ipv4.ip_forward = 1 > /etc/sysctl.d/k8s.conf
    sysctl --system
    url=https://pkgs.k8s.io/core:/stable:/v1.37/deb
    key=/etc/apt/keyrings/kubernetes-apt-keyring.gpg
    curl -fsSL $url/Release.key | gpg --dearmor -o $key
    echo "deb [signed-by=$key] $url/ /" > /etc/apt/sources.list.d/kubernetes.list
    apt-get update
    apt-get install -y kubelet kubeadm kubectl
    systemctl enable --now kubelet'
    done
goal: |
  The packages are installed on cp-1 and <node>. Make a cluster of these two machines, in which both nodes are ready.

  - The API server's certificate must also be valid for the name `<name>`.
  - kubectl must work for root on cp-1, without flags or variables.
  - The network plugin is at `https://raw.githubusercontent.com/kubernetes-sigs/kindnet/main/install-kindnet.yaml`.
done: The cluster runs.
checks:
  - say: kubectl works on cp-1.
    probe: ssh cp-1 kubectl get nodes
  - say: Both nodes are ready.
    probe: ssh cp-1 kubectl --kubeconfig /etc/kubernetes/admin.conf wait --for=condition=Ready node/cp-1 node/<node> --timeout=30s
  - say: The certificate is valid for <name>.
    probe: ssh cp-1 'cd /etc/kubernetes/pki && openssl verify -CAfile ca.crt apiserver.crt && openssl x509 -in apiserver.crt -noout -text'
    prints: "*Alternative Name*DNS:<name>*"
hints:
  - >-
    `kubeadm init --help` lists a flag for extra subject alternative names (SANs).
  - The end of the output of `kubeadm init` tells you the remaining three steps.
solution:
  - ssh cp-1 kubeadm init --apiserver-cert-extra-sans=<name> --pod-network-cidr=10.244.0.0/16
  - ssh cp-1 'mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config'
  - ssh cp-1 kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kindnet/main/install-kindnet.yaml
  - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command)"
wrong:
  - ssh cp-1 kubeadm init --apiserver-cert-extra-sans=<name>
  - ssh cp-1 'mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config'
  - ssh <node> "$(ssh cp-1 kubeadm token create --print-join-command)"
explanation: >-
  kubeadm writes certificates, kubeconfigs and manifests, and the kubelet starts the control plane from them. kubeadm
  installs CoreDNS and kube-proxy, but no network plugin. Until there is one, every node is NotReady.
