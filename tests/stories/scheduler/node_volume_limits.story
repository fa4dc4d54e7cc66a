# rule: A pod stays Pending while its node can attach no more disks, or while the driver reports no room for its claim.
# source: pkg/scheduler/framework/plugins/nodevolumelimits/csi.go, volumebinding/binder.go (hasEnoughCapacity)
# shows: PodUnschedulable PodScheduledTo

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl apply -f - {"apiVersion":"storage.k8s.io/v1","kind":"CSINode","metadata":{"name":"worker-1"},"spec":{"drivers":[{"name":"disk.csi.cloud.example","nodeID":"1","allocatable":{"count":0}}]}}
kubectl apply -f - {"apiVersion":"storage.k8s.io/v1","kind":"CSIDriver","metadata":{"name":"disk.csi.cloud.example"},"spec":{"storageCapacity":true}}
kubectl apply -f - {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"storageClassName":"network-disk","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}
run 2s
kubectl run db --image=nginx --overrides='{"spec":{"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]}}'
run 5s
    The scheduler found no node for default/db: 0/2 nodes are available: 1 node(s) exceed max volume count, 1 node(s) had untolerated taint(s).
must *exceed max volume count*

kubectl delete csinode worker-1
run 5s
    The scheduler found no node for default/db: 0/2 nodes are available: 1 node(s) did not have enough free storage, 1 node(s) had untolerated taint(s).
must *did not have enough free storage*

kubectl apply -f - {"apiVersion":"storage.k8s.io/v1","kind":"CSIStorageCapacity","metadata":{"name":"all"},"storageClassName":"network-disk","nodeTopology":{},"capacity":"10Gi"}
run 5s
    The scheduler chose worker-1 for default/db: no other node fits
must *default/db*worker-1*
