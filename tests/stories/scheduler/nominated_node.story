# rule: While the victims of a preemption terminate, pods of lower priority cannot take the room that becomes free.
# source: kubernetes/pkg/scheduler/framework/runtime/framework.go (RunFilterPluginsWithNominatedPods)
# shows: PodsPreempted PodScheduledTo PodUnschedulable

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
kubectl create priorityclass high --value=1000
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "low"}, "spec": {"containers": [{"name": "main", "image": "busybox", "command": ["sleep", "600"], "resources": {"requests": {"cpu": "2"}}}]}}
run 10s
    The scheduler chose worker-1 for default/low: no other node fits

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "high"}, "spec": {"priorityClassName": "high", "containers": [{"name": "main", "image": "busybox", "command": ["sleep", "600"], "resources": {"requests": {"cpu": "4"}}}]}}
run 5s
    The scheduler makes room for default/high on worker-1: it deletes default/low
    The scheduler found no node for default/high: 0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s).
must *makes room for default/high on worker-1: it deletes default/low

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "late"}, "spec": {"containers": [{"name": "main", "image": "busybox", "command": ["sleep", "600"], "resources": {"requests": {"cpu": "1"}}}]}}
run 10s
    The scheduler found no node for default/late: 0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s).
must not The scheduler chose worker-1 for default/late: *

run 30s
    The scheduler chose worker-1 for default/high: no other node fits
must The scheduler chose worker-1 for default/high: *
must not The scheduler chose worker-1 for default/late: *
