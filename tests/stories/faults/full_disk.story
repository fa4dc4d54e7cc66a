# rule: On a full disk, writes and image pulls fail, the kubelet reports DiskPressure and evicts pods, and etcd exits. The other members of etcd go on.
# source: kubernetes/pkg/kubelet/eviction/eviction_manager.go; etcd/server/etcdserver/raft.go
# shows: MachineImpaired MachineRepaired DiskRanShort LogWriteFailed ImagePullFailed

cluster control_planes=3 workers=1 zones=1 seed=7 app=none
run 10s
kubectl run tea --image=nginx
kubectl run vital --image=nginx --overrides='{"spec": {"priorityClassName": "system-node-critical"}}'
run 15s
fault full_disk machine=worker-1
    The disk of worker-1 is full

run 25s
    worker-1 has only 0.0 GiB of free disk space, so its kubelet makes room
must The API server stored node worker-1: DiskPressure is True*
must The kubelet of worker-1 stops pod default/tea: its node has too little free disk space
must not The kubelet of worker-1 stops pod default/vital*

why pod/tea
    35.1 s The kubelet of worker-1 reported default/tea: Failed
    beside: 35.0 s The kubelet of worker-1 stops pod default/tea: its node has too little free disk space
    beside: 10.0 s The scheduler bound default/tea to worker-1
    35.1 s Container tea of pod default/tea on worker-1 ended with code 0: its pod was evicted
    beside: 10.0 s The scheduler bound default/tea to worker-1
    35.0 s The kubelet of worker-1 stops pod default/tea: its node has too little free disk space
    35.0 s worker-1 has only 0.0 GiB of free disk space, so its kubelet makes room
    25.0 s The disk of worker-1 is full
    25.0 s You filled the disk of worker-1
must why * You filled the disk of worker-1

kubectl exec vital -- sh -c 'echo a > /tmp/a'
run 1s
must *no space left on device*

kubectl set image pod/vital vital=httpd
run 10s
    worker-1 could not pull the image httpd: mkdir /var/lib/containerd/io.containerd.content.v1.content/ingest: no space left on device
must *httpd*no space left on device*

heal full_disk machine=worker-1
    The disk of worker-1 has free space again

run 320s
must The API server stored node worker-1: DiskPressure is False*

fault full_disk machine={etcd-leader}
    The disk of cp-2 is full

run 8s
    etcd on cp-2 cannot write its log, and exits: no space left on device
    etcd on cp-2 cannot write its log, and exits: no space left on device
must etcd on * cannot write its log, and exits: no space left on device
must * leads term *

heal full_disk machine={that}
    The disk of cp-2 has free space again

run 40s
must etcd on * follows *
