# rule: A healthy node becomes Unknown if its API server cannot reach etcd, until the kubelet ends that server. The causes name the failure of etcd.
# source: pkg/kubelet/kubelet_node_status.go; kubeadm gives each API server only the etcd member on its own machine, and probes /livez
# shows: NodeSilent NodeHeardAgain

cluster control_planes=3 workers=2 zones=1 seed=1105 app=none
run 30s
fault kill_process machine=cp-1 process=etcd
run 78s
    worker-1 has been silent for 50 s: the node controller no longer knows whether it runs

why node/worker-1
    94.4 s Node worker-1 became Ready=Unknown
    94.4 s 50 s of grace ended with no news of worker-1
    beside: 21.0 s The kubelet of worker-1 renewed its lease
    30.0 s etcd on cp-1 stopped
    30.0 s You stopped etcd on cp-1
must why * Node worker-1 became Ready=Unknown
must why * You stopped etcd on cp-1

run 30s
    worker-1 is heard again and says that it is ready

why node/worker-1
    112.3 s Node worker-1 became Ready=True
    beside: 0.4 s The kubelet of worker-1 says that the node is ready: kubelet is posting ready status
    110.2 s The API server on cp-1 started
    110.2 s The runtime of cp-1 started container kube-apiserver of pod kube-system/kube-apiserver-cp-1 again (restart 1)
    beside: 0.0 s The machines of the cluster were switched on
    110.0 s Container kube-apiserver of pod kube-system/kube-apiserver-cp-1 on cp-1 ended with code 0: its liveness probe failed
    110.0 s The API server on cp-1 stopped
    110.0 s The liveness probe of kube-apiserver of pod kube-system/kube-apiserver-cp-1 on cp-1 failed: HTTP probe failed with statuscode: 500
    30.0 s etcd on cp-1 stopped
    30.0 s You stopped etcd on cp-1
must why * Node worker-1 became Ready=True
must why * The liveness probe of kube-apiserver * failed*
