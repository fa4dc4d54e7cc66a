# rule: With the policy Parallel, a StatefulSet creates all pods at once. An update does not replace the pods below its partition. With OnDelete, it replaces a pod only after you delete it.
# source: kubernetes/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db", "replicas": 3, "podManagementPolicy": "Parallel", "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}, "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx"}]}}}}
run 10s
    StatefulSet default/db has a new template, which its controller keeps as db-57499db6f4
    StatefulSet default/db lacks db-0, db-1, db-2: its controller creates 3 pods
must 1 times StatefulSet default/db lacks db-0, db-1, db-2: its controller creates 3 pods

kubectl set image statefulset/db db=nginx:1.27
run 30s
    StatefulSet default/db has a new template, which its controller keeps as db-d58d84cdd
    StatefulSet default/db: its controller deletes db-2 to update it to db-d58d84cdd
    StatefulSet default/db lacks db-2: its controller creates 1 pod
must 1 times StatefulSet default/db: its controller deletes db-2 to update it to db-*
must not *deletes db-1*

kubectl delete pod db-0
run 20s
    StatefulSet default/db lacks db-0: its controller creates 1 pod

kubectl get pods -o jsonpath={.items[*].spec.containers[0].image}
run 1s
must nginx nginx nginx:1.27

kubectl patch statefulset db -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
run 20s
must not StatefulSet default/db: its controller deletes *

kubectl delete pod db-0
run 20s
    StatefulSet default/db lacks db-0: its controller creates 1 pod

kubectl get pods -o jsonpath={.items[*].spec.containers[0].image}
run 1s
must nginx:1.27 nginx nginx:1.27
