# rule: A disk with the parameter zonal can be used only by the nodes of its zone. It is deleted with its claim, once it is detached.
# source: kubernetes-csi/external-provisioner/pkg/controller/topology.go; external-attacher/pkg/controller/csi_handler.go
# shows: PlanMade PodScheduledTo

cluster control_planes=1 workers=2 zones=2 seed=31 app=none
run 12s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller taints worker-2 not-ready:NoExecute
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "zonal"}, "provisioner": "disk.csi.cloud.example", "parameters": {"zonal": "true"}}
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"storageClassName": "zonal", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
run 1s
    Claim default/data finds no volume: disk.csi.cloud.example must provision one
    Claim default/data gets a network disk in zone b
    Volume pvc-42cdfdb7-00ed-46e5-9348-bee29a8be8aa satisfies claim default/data: they are bound to each other

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "here"}, "spec": {"nodeSelector": {"topology.kubernetes.io/zone": "b"}, "containers": [{"name": "db", "image": "nginx"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "there"}, "spec": {"nodeSelector": {"topology.kubernetes.io/zone": "a"}, "containers": [{"name": "db", "image": "nginx"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 30s
    The scheduler chose worker-2 for default/here: no other node fits
    default/here on worker-2 needs the disk of default/data: it must be attached there
    The cloud has attached the disk of default/data to worker-2
    The kubelet of worker-2 can now use the disk of default/data: it is attached

kubectl get events
run 1s
must *FailedScheduling *pod/*here *1 node(s) didn't match PersistentVolume's node affinity*

kubectl delete pod here there
run 1s
kubectl delete pvc data --wait=false
run 30s
    default/data can be deleted: no pod uses it
    Volume pvc-42cdfdb7-00ed-46e5-9348-bee29a8be8aa is released: its claim default/data is gone
    No pod on worker-2 uses the disk of default/data any more: it is detached
    The cloud has detached the disk of default/data from worker-2
    Volume pvc-42cdfdb7-00ed-46e5-9348-bee29a8be8aa is deleted with its claim
    pvc-42cdfdb7-00ed-46e5-9348-bee29a8be8aa can be deleted: it is not bound

kubectl get events
run 1s
must *VolumeFailedDelete *is still attached to node worker-?

kubectl get pv,volumeattachments
run 1s
must No resources found
