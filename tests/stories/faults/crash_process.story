# rule: systemd restarts a crashed kubelet after 10 s, so its node stays Ready.
# source: Restart=always and RestartSec=10 in the kubelet's unit
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 40s
fault crash_process machine=worker-1 process=kubelet
run 70s
kubectl get node worker-1
run 2s
    NAME       STATUS   ROLES    AGE    VERSION
    worker-1   Ready    <none>   110s   v1.37.0
must worker-1 * Ready *
