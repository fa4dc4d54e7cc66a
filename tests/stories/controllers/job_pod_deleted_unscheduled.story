# rule: If an unscheduled pod is deleted, the pod garbage collector marks it as Failed. Its Job then replaces it.
# source: kubernetes/pkg/controller/podgc/gc_controller.go (gcUnscheduledTerminating, markFailedAndDeletePodWithCondition)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl cordon worker-1
kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "work"}, "spec": {"podReplacementPolicy": "Failed", "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "work", "image": "busybox", "command": ["true"]}]}}}}
run 5s
    The node controller taints worker-1 unschedulable:NoSchedule
    Job default/work has 0 of 1 active pod: its controller creates 1

kubectl delete pods -l job-name=work --wait=false
run 60s
    default/work-vp844 was deleted before it had a node, so it is removed
    Job default/work counts 1 finished pod
    Job default/work has 0 of 1 active pod: its controller creates 1
must default/work-* was deleted before it had a node, so it is removed
must The API server stored pod default/work-*: created*
