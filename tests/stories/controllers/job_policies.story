# rule: A Job can fail at the first pod with a certain exit code, or not count such pods, and succeed as soon as certain indexes have succeeded.
# source: kubernetes/pkg/controller/job/pod_failure_policy.go (matchPodFailurePolicy), success_policy.go (matchSuccessPolicy)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "strict"}, "spec": {"backoffLimit": 6, "podFailurePolicy": {"rules": [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [42]}}]}, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "exit 42"]}]}}}}
run 15s
    Job default/strict has 0 of 1 active pod: its controller creates 1
    Job default/strict counts 1 finished pod
must 1 times Job default/strict has 0 of 1 active pod: its controller creates 1
must The API server stored job default/strict: failed, rev *

kubectl get job strict -o jsonpath={.status.conditions[*].reason}
run 1s
must PodFailurePolicy PodFailurePolicy

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "lenient"}, "spec": {"backoffLimit": 0, "podFailurePolicy": {"rules": [{"action": "Ignore", "onExitCodes": {"operator": "In", "values": [42]}}]}, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "exit 42"]}]}}}}
run 15s
    Job default/lenient has 0 of 1 active pod: its controller creates 1
    Job default/lenient counts 1 finished pod
    Job default/lenient has 0 of 1 active pod: its controller creates 1
    Job default/lenient counts 1 finished pod
must 2 times Job default/lenient has 0 of 1 active pod: its controller creates 1
must not The API server stored job default/lenient: failed, rev *

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "first"}, "spec": {"completionMode": "Indexed", "completions": 3, "parallelism": 3, "successPolicy": {"rules": [{"succeededIndexes": "0"}]}, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "test \"$JOB_COMPLETION_INDEX\" = 0 || sleep 600"]}]}}}}
run 60s
    Job default/first has 0 of 3 active pods: its controller creates 3
    Job default/first ends (SuccessPolicy): its controller deletes 2 active pods
    Job default/first counts 3 finished pods
    Job default/lenient has 0 of 1 active pod: its controller creates 1
    Job default/lenient counts 1 finished pod
    Job default/lenient has 0 of 1 active pod: its controller creates 1
    Job default/lenient counts 1 finished pod
must Job default/first ends (SuccessPolicy): its controller deletes 2 active pods
must The API server stored job default/first: complete, rev *
