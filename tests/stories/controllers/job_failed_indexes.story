# rule: With backoffLimitPerIndex, an index that fails too often does not keep the others from running.
# source: kubernetes/pkg/controller/job/indexed_job_utils.go (isIndexFailed)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "part"}, "spec": {"completionMode": "Indexed", "completions": 3, "parallelism": 1, "backoffLimitPerIndex": 1, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "test \"$JOB_COMPLETION_INDEX\" != 1"]}]}}}}
run 60s
    Job default/part has 0 of 1 active pod: its controller creates 1
    Job default/part has 0 of 1 active pod: its controller creates 1
    Job default/part counts 1 finished pod
    Job default/part has 0 of 1 active pod: its controller creates 1
    Job default/part counts 1 finished pod
    Job default/part has 0 of 1 active pod: its controller creates 1
    Job default/part counts 1 finished pod
    Job default/part counts 1 finished pod
must 2 times The API server stored pod default/part-1-*: created, rev *
must 1 times The API server stored pod default/part-2-*: created, rev *
must The API server stored job default/part: failed, rev *

kubectl get job part -o jsonpath={.status.completedIndexes}/{.status.failedIndexes}
run 1s
must 0,2/1
