# rule: A node whose own kubelet calls it not ready gets no new pods, and its pods keep their traffic; only where a ready node falls silent are they marked not ready.
# source: kubernetes/pkg/controller/nodelifecycle/node_lifecycle_controller.go (monitorNodeHealth, MarkPodsNotReady); kubernetes/kubernetes issue 125618
# shows: NodeReadinessReported NodeSilent EvictionScheduled

cluster control_planes=1 workers=2 zones=1 seed=42 app=shop
run 40s
    The kubelet of worker-1 says that the node is ready: kubelet is posting ready status
    The kubelet of worker-2 says that the node is ready: kubelet is posting ready status

fault kill_process machine=worker-2 process=runtime
run 100s
    The kubelet of worker-2 says that the node is not ready: container runtime is down
    shop/db-7c74f4ff66-rp7cg tolerates the taint of worker-2 for 300 s, then the taint eviction controller deletes it
    shop/api-8685bf58ff-kvh7k tolerates the taint of worker-2 for 300 s, then the taint eviction controller deletes it
    shop/web-5cc768c749-6xzft tolerates the taint of worker-2 for 300 s, then the taint eviction controller deletes it
must The API server stored node worker-2: Ready is False* within 50s
must The API server stored node worker-2: *tainted node.kubernetes.io/not-ready:NoSchedule* within 50s
must not The API server stored pod shop/*
must not The API server stored endpointslice shop/*
must not Request * failed*

fault kill_process machine=worker-2 process=kubelet
run 70s
    worker-2 has been silent for 50 s: the node controller no longer knows whether it runs
must The API server stored node worker-2: Ready is Unknown* within 60s
must not The API server stored endpointslice shop/*
