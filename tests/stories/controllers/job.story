# rule: A Job replaces a failed pod after 10 s, 20 s, …, and fails when more pods have failed than its backoffLimit allows.
# source: kubernetes/pkg/controller/job/job_controller.go (syncJob), backoff_utils.go (getRemainingTime)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "sum"}, "spec": {"backoffLimit": 1, "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "sum", "image": "crasher"}]}}}}
run 8s
    Job default/sum has 0 of 1 active pod: its controller creates 1
    Job default/sum counts 1 finished pod
must 1 times Job default/sum has 0 of 1 active pod: its controller creates 1

run 30s
    Job default/sum has 0 of 1 active pod: its controller creates 1
    Job default/sum counts 1 finished pod
must 2 times Job default/sum has 0 of 1 active pod: its controller creates 1

kubectl get job sum
run 1s
must sum *Failed*

why job/sum
    25.6 s The Job controller changed Job default/sum: failed
    beside: 25.6 s The Job controller changed Pod default/sum-6hj6l: status changed
    beside: 25.6 s The Job controller changed Job default/sum
    beside: 24.6 s The kubelet of worker-1 reported default/sum-6hj6l: status changed
    24.6 s The kubelet of worker-1 reported default/sum-6hj6l: Failed
    beside: 22.0 s The scheduler bound default/sum-6hj6l to worker-1
    24.6 s Container sum of pod default/sum-6hj6l on worker-1 ended with code 1: it ended by itself
    22.6 s The runtime of worker-1 started container sum of pod default/sum-6hj6l
    beside: 22.3 s The runtime of worker-1 made the sandbox of pod default/sum-6hj6l, with the address 10.244.1.3
    22.0 s The scheduler bound default/sum-6hj6l to worker-1
    22.0 s The Job controller created default/sum-6hj6l
    beside: 13.7 s The Job controller changed Pod default/sum-gltk7: status changed
    beside: 13.7 s The Job controller changed Job default/sum
    beside: 12.7 s The kubelet of worker-1 reported default/sum-gltk7: status changed
    12.7 s The kubelet of worker-1 reported default/sum-gltk7: Failed
    beside: 10.0 s The scheduler bound default/sum-gltk7 to worker-1
    12.7 s Container sum of pod default/sum-gltk7 on worker-1 ended with code 1: it ended by itself
    10.7 s The runtime of worker-1 started container sum of pod default/sum-gltk7
    beside: 10.0 s The scheduler bound default/sum-gltk7 to worker-1
    beside: 10.3 s The runtime of worker-1 made the sandbox of pod default/sum-gltk7, with the address 10.244.1.2
    10.6 s worker-1 pulled the image crasher in 0.3 s
    10.0 s The scheduler bound default/sum-gltk7 to worker-1
    10.0 s The Job controller created default/sum-gltk7
    10.0 s kubectl created Job default/sum
    10.0 s You applied Job sum
must why * The Job controller created default/sum-*
must why * You applied Job sum
