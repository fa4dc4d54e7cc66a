# rule: A claim with the access mode ReadWriteOncePod is used by one pod at a time.
# source: kubernetes/pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go
# shows: PodUnschedulable PodScheduledTo

cluster control_planes=1 workers=1 zones=1 seed=33 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOncePod"], "resources": {"requests": {"storage": "1Gi"}}}}
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "one"}, "spec": {"containers": [{"name": "db", "image": "pause"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 3s
    The scheduler chose worker-1 for default/one: no other node fits

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "two"}, "spec": {"containers": [{"name": "db", "image": "pause"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 3s
    The scheduler found no node for default/two: 0/2 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod.
must *0/2 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod.*

kubectl delete pod one
run 40s
    The scheduler chose worker-1 for default/two: no other node fits
must The scheduler chose worker-1 for default/two: *
