# rule: A pod runs only in a zone that the label of its volume names.
# source: pkg/scheduler/framework/plugins/volumezone/volume_zone.go
# shows: PodUnschedulable PodScheduledTo

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl apply -f - {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"disk","labels":{"topology.kubernetes.io/zone":"y__z"}},"spec":{"capacity":{"storage":"1Gi"},"accessModes":["ReadWriteOnce"],"hostPath":{"path":"/data"}}}
kubectl apply -f - {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"storageClassName":"","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}
run 2s
kubectl run db --image=nginx --overrides='{"spec":{"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]}}'
run 2s
    The scheduler found no node for default/db: 0/2 nodes are available: 1 node(s) had no available volume zone, 1 node(s) had untolerated taint(s).
must *had no available volume zone*

kubectl label node worker-1 topology.kubernetes.io/zone=z --overwrite
run 2s
    The scheduler chose worker-1 for default/db: no other node fits
must *chose worker-1 for default/db*
