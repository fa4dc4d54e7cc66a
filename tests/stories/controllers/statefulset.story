# rule: A StatefulSet creates its pods in order, each when the previous one is ready. It deletes and updates them in reverse order.
# source: kubernetes/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet)
# shows: PlanMade

cluster control_planes=1 workers=2 zones=1 seed=5 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db", "replicas": 2, "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx"}]}}}}
run 10s
    StatefulSet default/db has a new template, which its controller keeps as db-57499db6f4
    StatefulSet default/db lacks db-0: its controller creates 1 pod
    StatefulSet default/db lacks db-1: its controller creates 1 pod
must StatefulSet default/db lacks db-0: its controller creates 1 pod
must StatefulSet default/db lacks db-1: its controller creates 1 pod

kubectl set image statefulset/db db=nginx:1.27
run 20s
    StatefulSet default/db has a new template, which its controller keeps as db-d58d84cdd
    StatefulSet default/db: its controller deletes db-1 to update it to db-d58d84cdd
    StatefulSet default/db lacks db-1: its controller creates 1 pod
    StatefulSet default/db: its controller deletes db-0 to update it to db-d58d84cdd
    StatefulSet default/db lacks db-0: its controller creates 1 pod
must StatefulSet default/db: its controller deletes db-1 to update it to db-*
must StatefulSet default/db: its controller deletes db-0 to update it to db-*

kubectl scale statefulset db --replicas=1
run 10s
    StatefulSet default/db: its controller deletes db-1 because the set is smaller now
must 1 times StatefulSet default/db: its controller deletes db-1 because the set is smaller now
must not *deletes db-0*

kubectl set image statefulset/db db=nginx:1.161
run 10s
    StatefulSet default/db has a new template, which its controller keeps as db-86b9bd4945
    StatefulSet default/db: its controller deletes db-0 to update it to db-86b9bd4945
    StatefulSet default/db lacks db-0: its controller creates 1 pod
must The API server stored pod default/db-0: *

kubectl set image statefulset/db db=nginx:1.27
run 30s
    StatefulSet default/db goes back to db-d58d84cdd, which becomes revision 4
must not *deletes db-0*
