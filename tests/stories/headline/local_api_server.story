# rule: The scheduler and the controller manager use the API server on their own machine. Without it, they lose the lead.
# source: scheduler.conf and controller-manager.conf of kubeadm 1.34.3 with --control-plane-endpoint
# shows: TerminalPrinted LeadershipAcquired LeadershipLost

cluster control_planes=3 workers=2 zones=1 seed=7 app=none
run 40s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
    cp-1/scheduler now leads: it holds the lease kube-scheduler

shell "ssh {scheduler-leader} mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/"
    ssh printed nothing

run 90s
    cp-1/controller-manager no longer leads kube-controller-manager: it could not renew the lease for 10 s
    cp-1/scheduler no longer leads kube-scheduler: it could not renew the lease for 10 s
    cp-2/scheduler now leads: it holds the lease kube-scheduler
    cp-3/controller-manager now leads: it holds the lease kube-controller-manager
must * now leads: it holds the lease kube-scheduler
