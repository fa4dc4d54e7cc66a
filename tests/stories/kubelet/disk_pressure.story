# rule: With less than 15 % of its disk free, a kubelet first removes unused images, then evicts the pod that exceeds its request, not the one that uses most. Its node takes no new pods for five minutes.
# source: kubernetes/pkg/kubelet/eviction/eviction_manager.go (reclaimNodeLevelResources), helpers.go (rankDiskPressureFunc); images/image_gc_manager.go
# shows: DiskRanShort ImageRemoved PodKilled

cluster control_planes=1 workers=1 zones=1 seed=76 app=none
run 10s
kubectl run old --image=nginx
run 10s
kubectl delete pod old
run 2m
    The kubelet of worker-1 stops pod default/old: its deletion was asked for

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "large"}, "spec": {"containers": [{"name": "large", "image": "busybox", "command": ["sh", "-c", "fallocate -l 60G /data; sleep 10000"], "resources": {"requests": {"ephemeral-storage": "70Gi"}}}]}}
kubectl run small --image=busybox -- sh -c 'fallocate -l 20G /data; sleep 10000'
run 20s
    worker-1 has only 11.9 GiB of free disk space, so its kubelet makes room
    worker-1 removed the image nginx, which no container uses
    The kubelet of worker-1 stops pod default/small: its node has too little free disk space
must worker-1 has only * GiB of free disk space* within 15s
must worker-1 removed the image nginx, which no container uses
must The kubelet of worker-1 stops pod default/small: its node has too little free disk space
must not The kubelet of worker-1 stops pod default/large*
must The API server stored node worker-1: DiskPressure is True*

kubectl describe node worker-1
run 1s
must *DiskPressure*True*KubeletHasDiskPressure*
must *node.kubernetes.io/disk-pressure:NoSchedule*

kubectl describe pod small
run 1s
must *The node was low on resource: ephemeral-storage. Threshold quantity: 16106128000, available: *. Container small was using 20Gi, request is 0, has larger consumption of ephemeral-storage.*

kubectl run later --image=busybox -- sleep 10000
run 1m
must not The API server stored pod default/later: bound to worker-1*

run 5m
must The API server stored node worker-1: DiskPressure is False*
must The API server stored pod default/later: bound to worker-1*

why pod/later
    451.0 s The kubelet of worker-1 reported default/later: Running, ready
    beside: 450.4 s The scheduler bound default/later to worker-1
    beside: 450.7 s The runtime of worker-1 made the sandbox of pod default/later, with the address 10.244.1.5
    451.0 s The runtime of worker-1 started container later of pod default/later
    beside: 450.7 s The runtime of worker-1 made the sandbox of pod default/later, with the address 10.244.1.5
    450.4 s The scheduler bound default/later to worker-1
    beside: 162.0 s kubectl created default/later
    450.4 s Node worker-1 lost the taint disk-pressure:NoSchedule
    450.4 s The kubelet of worker-1 changed Node worker-1: DiskPressure is False
    beside: 0.1 s The kubelet of worker-1 says that the node is ready: kubelet is posting ready status
    145.0 s worker-1 has only 11.9 GiB of free disk space, so its kubelet makes room
    140.6 s The runtime of worker-1 started container small of pod default/small
    beside: 140.0 s The scheduler bound default/small to worker-1
    beside: 140.3 s The runtime of worker-1 made the sandbox of pod default/small, with the address 10.244.1.3
    140.5 s worker-1 pulled the image busybox in 0.2 s
    140.0 s The scheduler bound default/small to worker-1
    140.0 s kubectl created default/small
    140.0 s You typed: kubectl run small --image=busybox -- sh -c 'fallocate -l 20G /data; sleep 10000'
must why * DiskPressure is False*
