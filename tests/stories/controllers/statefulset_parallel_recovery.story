# rule: When a Parallel StatefulSet is updated, all old pods that are not ready are replaced at once. maxUnavailable does not limit this.
# source: kubernetes/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSetAfterInvariantEstablished), v1.37
# shows: PlanMade

cluster control_planes=1 workers=2 zones=1 seed=31 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"replicas": 3, "podManagementPolicy": "Parallel", "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx:no-such-tag"}]}}}}
run 20s
    StatefulSet default/db has a new template, which its controller keeps as db-777b9d7f58
    StatefulSet default/db lacks db-0, db-1, db-2: its controller creates 3 pods

kubectl set image statefulset/db db=nginx
run 30s
    StatefulSet default/db has a new template, which its controller keeps as db-59db9c5b8d
    StatefulSet default/db: its controller deletes db-2, db-1, db-0 to update them to db-59db9c5b8d
    StatefulSet default/db lacks db-2: its controller creates 1 pod
    StatefulSet default/db lacks db-0, db-1: its controller creates 2 pods
must StatefulSet default/db: its controller deletes db-2, db-1, db-0 to update them to * within 1s
