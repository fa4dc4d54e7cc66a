# rule: The pods of a Job are counted exactly once, even if another controller manager becomes the leader.
# source: kubernetes/pkg/controller/job/job_controller.go (trackJobStatusAndRemoveFinalizers)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "part"}, "spec": {"completions": 3, "parallelism": 2, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "part", "image": "busybox", "command": ["sleep", "5"]}]}}}}
run 4s
    Job default/part has 0 of 2 active pods: its controller creates 2

fault switch_off process=controller-manager
run 10s
heal switch_off process=controller-manager
run 60s
    Job default/part has 0 of 1 active pod: its controller creates 1
    Job default/part counts 2 finished pods
    Job default/part counts 1 finished pod
must not *lets go*
must 1 times Job default/part has 0 of 1 active pod: its controller creates 1
must The API server stored job default/part: complete, rev *
