# rule: The kubelet does not start a pod before its claim has a volume.
# source: kubernetes/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go (createVolumeSpec)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=9 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"nodeName": "worker-1", "containers": [{"name": "db", "image": "nginx", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 5s
kubectl get events
run 1s
must *unmounted volumes=[[]data], unattached volumes=[[]], failed to process volumes=[[]data]: error processing PVC default/data: failed to fetch PVC from API server: persistentvolumeclaims "data" not found

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/mnt/data"}}}
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"storageClassName": "", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
run 30s
    Volume disk is free
    Volume disk satisfies claim default/data: they are bound to each other
must *default/db: Running, ready*
