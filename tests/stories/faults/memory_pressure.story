# rule: When another process uses up the memory of a node, its kubelet reports MemoryPressure, and first evicts the pod that uses more than it requested.
# source: kubernetes/pkg/kubelet/eviction/helpers.go (rankMemoryPressure)
# shows: MachineImpaired MachineRepaired MemoryRanShort

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "coffee"}, "spec": {"containers": [{"name": "coffee", "image": "nginx", "resources": {"requests": {"memory": "1Gi"}}}]}}
kubectl run tea --image=nginx
run 12s
fault memory_pressure machine=worker-1
    A process outside of Kubernetes uses up the memory of worker-1

run 10s
    worker-1 has only 50 MiB of free memory, so its kubelet evicts pods
must The API server stored node worker-1: MemoryPressure is True*
must The kubelet of worker-1 stops pod default/tea: its node has too little free memory

heal memory_pressure machine=worker-1
    worker-1 has free memory again

run 320s
must not The kubelet of worker-1 stops pod default/coffee*
must The API server stored node worker-1: MemoryPressure is False*

why pod/tea
    25.1 s The kubelet of worker-1 reported default/tea: Failed
    beside: 25.0 s The kubelet of worker-1 stops pod default/tea: its node has too little free memory
    beside: 10.0 s The scheduler bound default/tea to worker-1
    25.1 s Container tea of pod default/tea on worker-1 ended with code 0: its pod was evicted
    beside: 10.0 s The scheduler bound default/tea to worker-1
    25.0 s The kubelet of worker-1 stops pod default/tea: its node has too little free memory
    25.0 s worker-1 has only 50 MiB of free memory, so its kubelet evicts pods
    22.0 s A process outside of Kubernetes uses up the memory of worker-1
    22.0 s You used up the memory of worker-1
must why * You used up the memory of worker-1
