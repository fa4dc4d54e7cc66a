# rule: With less than 100 MiB of free memory, a kubelet evicts the pod that exceeds its request, not the one that uses most. Its node takes no new pods for five minutes.
# source: kubernetes/pkg/kubelet/eviction/eviction_manager.go; kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction
# shows: MemoryRanShort PodKilled ContainerStopped

cluster control_planes=1 workers=1 zones=1 seed=66 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "large"}, "spec": {"containers": [{"name": "large", "image": "polinux/stress", "command": ["stress", "--vm", "1", "--vm-bytes", "6G"], "resources": {"requests": {"memory": "7Gi"}}}]}}
kubectl create deployment cache --image=cache:1
run 200s
    worker-1 has only 74 MiB of free memory, so its kubelet evicts pods
    The kubelet of worker-1 stops pod default/cache-7f49796d85-b52wj: its node has too little free memory
    Container cache of pod default/cache-7f49796d85-b52wj on worker-1 ended with code 143: its pod was evicted
must worker-1 has only * MiB of free memory* within 150s
must The kubelet of worker-1 stops pod default/cache-*: its node has too little free memory
must Container cache of pod default/cache-* ended with code 143* within 151s
must not Container large * ended *
must The API server stored node worker-1: MemoryPressure is True*

kubectl describe node worker-1
run 1s
must *MemoryPressure*True*KubeletHasInsufficientMemory*
must *node.kubernetes.io/memory-pressure:NoSchedule*

kubectl get pods -l app=cache -o json
run 1s
must *The node was low on resource: memory. Threshold quantity: 100Mi, available: *. Container cache was using *
must *"reason": "TerminationByKubelet"*
must *"reason": "Evicted"*

run 300s
must The API server stored node worker-1: MemoryPressure is False*
must The API server stored pod default/cache-*: bound to worker-1*
