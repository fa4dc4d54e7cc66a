# rule: With maxUnavailable, an update of a StatefulSet replaces several pods at once, the last ones first.
# source: kubernetes/pkg/controller/statefulset/stateful_set_control.go, v1.35 (MaxUnavailableStatefulSet)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db", "replicas": 4, "podManagementPolicy": "Parallel", "updateStrategy": {"rollingUpdate": {"maxUnavailable": "50%"}}, "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx"}]}}}}
run 10s
    StatefulSet default/db has a new template, which its controller keeps as db-57499db6f4
    StatefulSet default/db lacks db-0, db-1, db-2 and 1 more: its controller creates 4 pods

kubectl set image statefulset/db db=nginx:1.27
run 30s
    StatefulSet default/db has a new template, which its controller keeps as db-d58d84cdd
    StatefulSet default/db: its controller deletes db-3, db-2 to update them to db-d58d84cdd
    StatefulSet default/db lacks db-3: its controller creates 1 pod
    StatefulSet default/db lacks db-2: its controller creates 1 pod
    StatefulSet default/db: its controller deletes db-1 to update it to db-d58d84cdd
    StatefulSet default/db lacks db-1: its controller creates 1 pod
    StatefulSet default/db: its controller deletes db-0 to update it to db-d58d84cdd
    StatefulSet default/db lacks db-0: its controller creates 1 pod
must StatefulSet default/db: its controller deletes db-3, db-2 to update them to db-*

kubectl patch statefulset db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"maxUnavailable":0}}}}'
run 1s
must *spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: 0: cannot be 0
