# rule: The kubelet restarts a component that fails eight liveness probes, also if it has adopted the container.
# source: kubeadm, app/util/staticpod/utils.go (LivenessProbe)
# shows: ProcessStopped ProcessStarted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
fault kill_process machine=cp-1 process=kubelet
    kubelet on cp-1 stopped

heal kill_process machine=cp-1 process=kubelet
    kubelet started on cp-1

run 20s
fault freeze machine=cp-1 process=scheduler
run 80s
must not scheduler on cp-1 stopped

run 140s
    scheduler on cp-1 was killed
    scheduler started on cp-1
must scheduler started on cp-1
