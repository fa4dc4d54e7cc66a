# rule: A finished Job is deleted with its pods after its ttlSecondsAfterFinished.
# source: kubernetes/pkg/controller/ttlafterfinished/ttlafterfinished_controller.go (processJob)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "sum"}, "spec": {"backoffLimit": 0, "ttlSecondsAfterFinished": 20, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "sum", "image": "crasher"}]}}}}
run 15s
    Job default/sum has 0 of 1 active pod: its controller creates 1
    Job default/sum counts 1 finished pod
must not The API server removed pod *

run 15s
    Job default/sum ended 20 s ago, so it is deleted with its pods
    default/sum waits until its dependents are deleted: 1 object
    All dependents of default/sum are gone, so it can be deleted
must 1 times Job default/sum ended 20 s ago, so it is deleted with its pods
must The API server removed pod default/sum-*
