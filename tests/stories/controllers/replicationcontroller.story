# rule: A ReplicationController works like a ReplicaSet, but its selector is a plain map of labels.
# source: kubernetes/pkg/controller/replication/replication_controller.go
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "v1", "kind": "ReplicationController", "metadata": {"name": "old"}, "spec": {"replicas": 2, "selector": {"app": "old"}, "template": {"metadata": {"labels": {"app": "old"}}, "spec": {"containers": [{"name": "old", "image": "nginx"}]}}}}
run 10s
    ReplicationController default/old has 0 of 2 pods: its controller creates 2
must ReplicationController default/old has 0 of 2 pods: its controller creates 2

kubectl scale rc old --replicas=1
run 10s
    ReplicationController default/old has 2 pods and wants 1: its controller deletes 1
must ReplicationController default/old has 2 pods and wants 1: its controller deletes 1
