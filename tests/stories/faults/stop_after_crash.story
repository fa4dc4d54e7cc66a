# rule: A process that is stopped while it waits for its restart stays down.
# source: systemd.service(5): a stop cancels a scheduled restart
# shows: ProcessStopped ProcessStarted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
fault crash_process machine=worker-1 process=kubelet
    kubelet on worker-1 was killed

run 2s
fault kill_process machine=worker-1 process=kubelet
    kubelet on worker-1 stopped

run 30s
must not kubelet started on worker-1

heal kill_process machine=worker-1 process=kubelet
    kubelet started on worker-1

run 1s
must kubelet started on worker-1
