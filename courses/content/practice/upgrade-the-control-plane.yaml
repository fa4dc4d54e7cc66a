title: Upgrade the control plane
minutes: 12
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Manage the lifecycle of Kubernetes clusters
lessons: ["9.5", "6.4"]
cluster: {workers: 1, version: v1.36.2}
values:
  app: [ledger, mailer, search]
setup: [kubectl create deployment <app> --image=nginx]
goal: >-
  Upgrade the control plane and the kubelet of cp-1 to v1.37.0, and leave the node ready and uncordoned. The pod of
  `<app>` on worker-1 must keep running.
done: cp-1 runs v1.37.0.
checks:
  - say: The API server, the scheduler and the controller manager run v1.37.0.
    probe: kubectl get pods -n kube-system -l tier=control-plane -o jsonpath='{.items[*].spec.containers[0].image}'
    prints: "*apiserver:v1.37.0*manager:v1.37.0*scheduler:v1.37.0"
  - say: cp-1 is ready and uncordoned, and its kubelet runs v1.37.0.
    probe: kubectl get node cp-1 --no-headers
    prints: "* Ready *v1.37.0"
  - harm: you deleted the pod of <app>
    never: object_gone
    with: {resource: pods, name: default/<app>-*}
  - harm: the pod of <app> no longer runs
    probe: kubectl exec deployment/<app> -- true
hints:
  - >-
    Each minor version has its own repository. Change `/etc/apt/sources.list.d/kubernetes.list` first. The packages
    are held.
  - >-
    Install the new kubeadm, and run `kubeadm upgrade apply`. Then drain the node, install and restart the kubelet,
    and uncordon it.
solution:
  - ssh cp-1 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update'
  - ssh cp-1 "apt-mark unhold kubeadm kubelet kubectl; apt-get install -y kubeadm='1.37.0-*'"
  - ssh cp-1 kubeadm upgrade apply -y v1.37.0
  - kubectl drain cp-1 --ignore-daemonsets
  - ssh cp-1 "apt-get install -y kubelet='1.37.0-*' kubectl='1.37.0-*'; apt-mark hold kubeadm kubelet kubectl"
  - ssh cp-1 'systemctl daemon-reload; systemctl restart kubelet'
  - kubectl uncordon cp-1
another:
  - ssh cp-1 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/*.list && apt update -qq && apt install -y --allow-change-held-packages "kubeadm=1.37.0-*"'
  - ssh cp-1 kubeadm upgrade apply 1.37.0 --yes --certificate-renewal=false
  - ssh cp-1 'apt install -y --allow-change-held-packages {kubelet,kubectl}=1.37.0-1.1 && systemctl daemon-reload && service kubelet restart'
wrong:
  - ssh cp-1 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update'
  - ssh cp-1 'apt-get install -y --allow-change-held-packages kubeadm kubelet; systemctl restart kubelet'
explanation: >-
  kubeadm upgrades the static pods, and the package manager upgrades the kubelet. A kubelet must not be newer than the
  API server, so it comes last. `kubectl get nodes` shows only the versions of the kubelets.
