# rule: A pod waits for its claims, and runs only where its volumes can be reached.
# source: kubernetes/pkg/scheduler/framework/plugins/volumebinding (volume_binding.go, binder.go)
# shows: PodUnschedulable PodScheduledTo

cluster control_planes=1 workers=2 zones=1 seed=31 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "db", "image": "pause"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 1s
    The scheduler found no node for default/db: 0/3 nodes are available: persistentvolumeclaim "data" not found.
must *0/3 nodes are available: persistentvolumeclaim "data" not found.*

kubectl apply -f - {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "local"}, "provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer"}
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"storageClassName": "local", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
run 3s
    The scheduler found no node for default/db: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't find available persistent volumes to bind.
must *0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't find available persistent volumes to bind.*

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": {"storageClassName": "local", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "local": {"path": "/mnt/disk"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["worker-2"]}]}]}}}}
run 5s
    The scheduler chose worker-2 for default/db: no other node fits
must The scheduler chose worker-2 for default/db: *

kubectl apply -f - {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "cloud"}, "provisioner": "disk.example.com"}
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "logs"}, "spec": {"storageClassName": "cloud", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "pause"}], "volumes": [{"name": "logs", "persistentVolumeClaim": {"claimName": "logs"}}]}}
run 1s
    The scheduler found no node for default/web: 0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
    The scheduler found no node for default/web: 0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
must *0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.*
