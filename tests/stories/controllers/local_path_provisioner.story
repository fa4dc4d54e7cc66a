# rule: A claim of the default StorageClass gets a directory on the node of its first pod, which is deleted with the claim.
# source: github.com/rancher/local-path-provisioner, provisioner.go
# shows: PlanMade PodScheduledTo

cluster control_planes=1 workers=2 zones=1 seed=30 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
run 1s
kubectl get pvc data
run 1s
must data *Pending *standard *

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "db", "image": "pause"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 2s
    The scheduler chose worker-2 for default/db: it has the highest score of 2 nodes that fit
    Claim default/data finds no volume: rancher.io/local-path must provision one
    Claim default/data gets a directory on worker-2
    Volume pvc-b671a910-80e5-47c0-99ba-d348d68595b8 satisfies claim default/data: they are bound to each other

kubectl get pvc,pod
run 1s
must *data *Bound *1Gi *
must *db *Running *

kubectl delete pvc data
run 1s
kubectl get pvc data
run 1s
must data *Terminating *

kubectl delete pod db
run 35s
    default/data can be deleted: no pod uses it
    Volume pvc-b671a910-80e5-47c0-99ba-d348d68595b8 is released: its claim default/data is gone
    Volume pvc-b671a910-80e5-47c0-99ba-d348d68595b8 is deleted with its claim
    pvc-b671a910-80e5-47c0-99ba-d348d68595b8 can be deleted: it is not bound

kubectl get pv
run 1s
must No resources found
