# rule: An Indexed Job runs one pod for each index, limited by its parallelism, and is complete when all have succeeded.
# source: kubernetes/pkg/controller/job/indexed_job_utils.go (firstPendingIndexes), job_controller.go (manageJob)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "part"}, "spec": {"completionMode": "Indexed", "completions": 3, "parallelism": 2, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "part", "image": "busybox", "command": ["true"]}]}}}}
run 10s
    Job default/part has 0 of 2 active pods: its controller creates 2
    Job default/part has 0 of 1 active pod: its controller creates 1
    Job default/part counts 2 finished pods
    Job default/part counts 1 finished pod
must Job default/part has 0 of 2 active pods: its controller creates 2
must The API server stored pod default/part-0-*
must The API server stored pod default/part-1-*
must The API server stored pod default/part-2-*
must not The API server stored pod default/part-3-*
must The API server stored job default/part: complete, rev *
