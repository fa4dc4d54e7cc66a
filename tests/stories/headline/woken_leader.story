# rule: A frozen leader that resumes does not look at the clock. It keeps working until its renewal has failed for 10 s.
# source: kube-controller-manager 1.34.3, stopped for 25 s: it created pods beside the new leader, and exited 10.0 s after it resumed
# shows: TerminalPrinted LeadershipAcquired LeadershipLost

cluster control_planes=3 workers=2 zones=1 seed=7 app=none
run 40s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
    cp-1/scheduler now leads: it holds the lease kube-scheduler

fault freeze machine={controller-manager-leader} process=controller-manager
run 25s
    cp-3/controller-manager now leads: it holds the lease kube-controller-manager
must * now leads: it holds the lease kube-controller-manager

heal freeze machine={that} process=controller-manager
run 20s
    cp-1/controller-manager no longer leads kube-controller-manager: it could not renew the lease for 10 s
must not * no longer leads kube-controller-manager* within 9s
must * no longer leads kube-controller-manager* within 13s
