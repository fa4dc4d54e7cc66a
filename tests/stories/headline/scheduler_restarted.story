# rule: A leading scheduler that is killed and started again has a new identity. It leads when it has seen the lease of the old one unchanged for 15 s.
# source: kubernetes/cmd/kube-scheduler/app/options/options.go (makeLeaderElectionConfig: hostname, "_", a new UUID); client-go/tools/leaderelection (LeaseDuration 15s)
# shows: ProcessStopped ProcessStarted LeadershipAcquired PodScheduledTo

cluster control_planes=1 workers=1 zones=1 seed=41 app=none
run 20s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
    cp-1/scheduler now leads: it holds the lease kube-scheduler

fault kill_process machine=cp-1 process=scheduler
    scheduler on cp-1 stopped

kubectl run waiting --image=pause
run 5s
heal kill_process machine=cp-1 process=scheduler
run 30s
    scheduler started on cp-1
    cp-1/scheduler now leads: it holds the lease kube-scheduler
    The scheduler chose worker-1 for default/waiting: no other node fits
must not * now leads: it holds the lease kube-scheduler within 15s
must not The scheduler chose * within 15s
must cp-1/scheduler now leads: it holds the lease kube-scheduler within 20s
must The scheduler chose worker-1 for default/waiting: no other node fits within 21s
