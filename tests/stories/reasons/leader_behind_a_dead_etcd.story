# rule: A leader that exits because etcd is down names that as the cause, and not the restart of the other leader beside it.
# source: client-go/tools/leaderelection; kubeadm gives each component the API server on its own machine
# shows: LeadershipLost

cluster control_planes=3 workers=1 zones=1 seed=9 app=none
run 20s
fault kill_process machine=cp-1 process=etcd
run 30s
    cp-1/controller-manager no longer leads kube-controller-manager: it could not renew the lease for 10 s
    cp-1/scheduler no longer leads kube-scheduler: it could not renew the lease for 10 s

why components/cp-1/scheduler
    36.0 s The scheduler on cp-1 started
    36.0 s The runtime of cp-1 started container kube-scheduler of pod kube-system/kube-scheduler-cp-1 again (restart 1)
    beside: 0.0 s The machines of the cluster were switched on
    35.9 s Container kube-scheduler of pod kube-system/kube-scheduler-cp-1 on cp-1 ended with code 1: its process ended
    35.9 s The scheduler on cp-1 exited with code 1
    35.9 s The scheduler on cp-1 stopped leading: it could not renew the lease for 10 s
    beside: 18.9 s The lease kube-scheduler was renewed by cp-1/scheduler
    20.0 s etcd on cp-1 stopped
    20.0 s You stopped etcd on cp-1
must why * You stopped etcd on cp-1
must not why * The controller manager on cp-1 started
