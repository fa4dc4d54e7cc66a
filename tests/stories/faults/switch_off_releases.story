# rule: A scheduler that is asked to end gives its lease back, so the next one leads at once. A controller-manager keeps it, and the next one waits 15 s.
# source: kubernetes/cmd/kube-scheduler/app/options/options.go (ReleaseOnCancel: true); cmd/kube-controller-manager/app/controllermanager.go (v1.34 does not set it)
# shows: ProcessStopped ProcessStarted LeadershipAcquired

cluster control_planes=1 workers=1 zones=1 seed=42 app=none
run 20s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
    cp-1/scheduler now leads: it holds the lease kube-scheduler

fault switch_off process=scheduler
    scheduler on cp-1 stopped

fault switch_off process=controller-manager
    controller-manager on cp-1 stopped

run 5s
heal switch_off process=scheduler
heal switch_off process=controller-manager
run 5s
    scheduler started on cp-1
    controller-manager started on cp-1
    cp-1/scheduler now leads: it holds the lease kube-scheduler
must cp-1/scheduler now leads: it holds the lease kube-scheduler within 5s
must not cp-1/controller-manager now leads*

run 20s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
must cp-1/controller-manager now leads: it holds the lease kube-controller-manager
