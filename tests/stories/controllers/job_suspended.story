# rule: A suspended Job deletes its active pods, which do not count as failed, and creates new ones when it is resumed.
# source: kubernetes/pkg/controller/job/job_controller.go (syncJob, manageJob)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "sum"}, "spec": {"backoffLimit": 0, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "sleep 20"]}]}}}}
run 10s
    Job default/sum has 0 of 1 active pod: its controller creates 1
must Job default/sum has 0 of 1 active pod: its controller creates 1

kubectl patch job sum -p '{"spec":{"suspend":true}}'
run 40s
    Job default/sum is suspended and has 1: its controller deletes 1
must Job default/sum is suspended and has 1: its controller deletes 1
must not Job default/sum has 0 of *
must not The API server stored job default/sum: failed, rev *

kubectl patch job sum -p '{"spec":{"suspend":false}}'
run 40s
    Job default/sum has 0 of 1 active pod: its controller creates 1
    Job default/sum counts 1 finished pod
must 1 times Job default/sum has 0 of 1 active pod: its controller creates 1
must The API server stored job default/sum: complete, rev *
