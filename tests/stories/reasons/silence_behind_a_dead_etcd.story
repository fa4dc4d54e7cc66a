# rule: A healthy node becomes Unknown if its API server cannot reach etcd. The causes name the etcd failure, and later its repair.
# source: pkg/kubelet/kubelet_node_status.go; kubeadm gives each API server only the etcd member on its own machine
# shows: NodeSilent NodeHeardAgain

cluster control_planes=3 workers=2 zones=1 seed=1105 app=none
run 30s
fault kill_process machine=cp-1 process=etcd
run 120s
    worker-1 has been silent for 50 s: the node controller no longer knows whether it runs

why node/worker-1
    75.4 s Node worker-1 became Ready=Unknown
    75.4 s 50 s of grace ended with no news of worker-1
    beside: 21.0 s The kubelet of worker-1 renewed its lease
    30.0 s etcd on cp-1 stopped
    30.0 s You crashed etcd on cp-1
must why * You crashed etcd on cp-1

heal kill_process machine=cp-1 process=etcd
run 60s
    worker-1 is heard again and says that it is ready

why node/worker-1
    152.7 s Node worker-1 became Ready=True
    beside: 0.4 s The kubelet of worker-1 says that the node is ready: kubelet is posting ready status
    150.2 s etcd started on cp-1
    150.2 s The runtime of cp-1 started container etcd of pod kube-system/etcd-cp-1 again (restart 1)
    beside: 0.0 s The cluster started with 5 machines and seed 1105
    150.0 s You started etcd on cp-1 again
must why * Node worker-1 became Ready=True
must why * You started etcd on cp-1 again
