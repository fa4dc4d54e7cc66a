# rule: The ordinals of a StatefulSet's pods begin at ordinals.start. Changing it replaces only the pods outside the new range.
# source: kubernetes/pkg/controller/statefulset/stateful_set_utils.go (getStartOrdinal, podInOrdinalRange)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db", "replicas": 2, "ordinals": {"start": 5}, "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx"}]}}}}
run 15s
    StatefulSet default/db has a new template, which its controller keeps as db-57499db6f4
    StatefulSet default/db lacks db-5: its controller creates 1 pod
    StatefulSet default/db lacks db-6: its controller creates 1 pod
must StatefulSet default/db lacks db-5: *
must StatefulSet default/db lacks db-6: *

kubectl patch statefulset db -p '{"spec":{"ordinals":{"start":6}}}'
run 15s
    StatefulSet default/db lacks db-7: its controller creates 1 pod
    StatefulSet default/db: its controller deletes db-5 because the set is smaller now
must StatefulSet default/db lacks db-7: *
must StatefulSet default/db: its controller deletes db-5 *
must not *controller deletes db-6*
