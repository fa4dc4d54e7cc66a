# rule: The claims of a StatefulSet are kept when it is scaled down or deleted, unless its retention policy is Delete.
# source: kubernetes/pkg/controller/statefulset/stateful_set_utils.go (updateClaimOwnerRefForSetAndPod)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=5 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db", "replicas": 3, "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]}}
run 20s
    StatefulSet default/db has a new template, which its controller keeps as db-57499db6f4
    StatefulSet default/db lacks db-0: its controller creates 1 pod
    Claim default/data-db-0 finds no volume: rancher.io/local-path must provision one
    Claim default/data-db-0 gets a directory on worker-1
    Volume pvc-29c50024-0af5-4deb-8bb3-41610d71a286 satisfies claim default/data-db-0: they are bound to each other
    StatefulSet default/db lacks db-1: its controller creates 1 pod
    Claim default/data-db-1 finds no volume: rancher.io/local-path must provision one
    Claim default/data-db-1 gets a directory on worker-1
    Volume pvc-ecc423be-c17a-43cf-bef7-e785cc3fd466 satisfies claim default/data-db-1: they are bound to each other
    StatefulSet default/db lacks db-2: its controller creates 1 pod
    Claim default/data-db-2 finds no volume: rancher.io/local-path must provision one
    Claim default/data-db-2 gets a directory on worker-1
    Volume pvc-c95cb24c-0887-45d0-90f3-ff1e7b8f39ce satisfies claim default/data-db-2: they are bound to each other

kubectl scale statefulset db --replicas=2
run 10s
    StatefulSet default/db: its controller deletes db-2 because the set is smaller now
must not The API server removed persistentvolumeclaim*

kubectl patch statefulset db -p '{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Delete"}}}'
kubectl scale statefulset db --replicas=1
run 10s
    Claim default/data-db-0 is deleted when StatefulSet default/db is deleted
    Claim default/data-db-1 is deleted when StatefulSet default/db is deleted
    Claim default/data-db-1 is deleted when Pod default/db-1 is deleted
    StatefulSet default/db: its controller deletes db-1 because the set is smaller now
    The owner of PersistentVolumeClaim default/data-db-1 is gone, so the garbage collector deletes it
    default/data-db-1 can be deleted: no pod uses it
    Volume pvc-ecc423be-c17a-43cf-bef7-e785cc3fd466 is released: its claim default/data-db-1 is gone
    Volume pvc-ecc423be-c17a-43cf-bef7-e785cc3fd466 is deleted with its claim
    pvc-ecc423be-c17a-43cf-bef7-e785cc3fd466 can be deleted: it is not bound
must 1 times The API server removed persistentvolumeclaim default/data-db-1: gone*

kubectl delete statefulset db
run 10s
    The owner of Pod default/db-0 is gone, so the garbage collector deletes it
    The owner of ControllerRevision default/db-57499db6f4 is gone, so the garbage collector deletes it
    The owner of PersistentVolumeClaim default/data-db-0 is gone, so the garbage collector deletes it
    default/data-db-0 can be deleted: no pod uses it
    Volume pvc-29c50024-0af5-4deb-8bb3-41610d71a286 is released: its claim default/data-db-0 is gone
    Volume pvc-29c50024-0af5-4deb-8bb3-41610d71a286 is deleted with its claim
    pvc-29c50024-0af5-4deb-8bb3-41610d71a286 can be deleted: it is not bound
must The API server removed persistentvolumeclaim default/data-db-0: gone*
must not The API server removed persistentvolumeclaim default/data-db-2: gone*
