# rule: A component connects to the server that its kubeconfig named when it started.
# source: kubernetes.io, "Organizing Cluster Access Using kubeconfig Files"; client-go/tools/clientcmd
# shows: ConnectionFailed NodeSilent NodeHeardAgain

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "ssh worker-1 kubectl get nodes"
run 1s
must The connection to the server localhost:8080 was refused*

shell "ssh worker-1 'sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"
run 60s
    worker-1/kubelet cannot connect to an API server: dial tcp 192.168.1.1:6553: connect: connection refused
    worker-1 has been silent for 50 s: the node controller no longer knows whether it runs
must worker-1 has been silent *

why node/worker-1
    65.1 s Node worker-1 became Ready=Unknown
    65.1 s 50 s of grace ended with no news of worker-1
    beside: 10.5 s The kubelet of worker-1 renewed its lease
    11.0 s worker-1/kubelet cannot connect to an API server: dial tcp 192.168.1.1:6553: connect: connection refused
    11.0 s /etc/kubernetes/kubelet.conf on worker-1 was written
    11.0 s You typed: ssh worker-1 'sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
must why */etc/kubernetes/kubelet.conf on worker-1 was written

shell "ssh worker-1 journalctl -u kubelet -n 5"
run 1s
must *dial tcp 192.168.1.1:6553: connect: connection refused*

shell "ssh cp-1 'sed -i s/:6443/:6444/ /etc/kubernetes/scheduler.conf /etc/kubernetes/controller-manager.conf; killall kube-scheduler kube-controller-manager'"
run 15s
    cp-1/scheduler cannot connect to an API server: dial tcp 192.168.1.1:6444: connect: connection refused
    cp-1/controller-manager cannot connect to an API server: dial tcp 192.168.1.1:6444: connect: connection refused
must cp-1/scheduler cannot connect *refused
must cp-1/controller-manager cannot connect *refused

shell "kubectl logs -n kube-system kube-scheduler-cp-1"
run 1s
must *:6444: connect: connection refused*

shell "ssh worker-1 'sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"
run 15s
shell "kubectl config set-cluster kubernetes --server=https://cp-1:6443; kubectl get nodes"
run 1s
must worker-1   Ready *
