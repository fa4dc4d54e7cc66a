# rule: A network disk grows as soon as its claim requests more, but its file system only when a pod uses it.
# source: kubernetes-csi/external-resizer/pkg/controller/controller.go; kubernetes/pkg/volume/util/operationexecutor/operation_generator.go (NodeExpandVolume)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=28 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"storageClassName": "network-disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "db", "image": "nginx"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 30s
    Claim default/data finds no volume: disk.csi.cloud.example must provision one
    Claim default/data gets a network disk
    Volume pvc-36c9b33d-5d4d-45e1-b51d-9d248b1fbaf3 satisfies claim default/data: they are bound to each other
    default/db on worker-1 needs the disk of default/data: it must be attached there
    The cloud has attached the disk of default/data to worker-1
    The kubelet of worker-1 can now use the disk of default/data: it is attached

kubectl patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
run 5s
    Claim default/data asks for 2Gi: its disk grows
    The file system of claim default/data grows to 2Gi

kubectl get pv,pvc
run 1s
must persistentvolume/pvc-* *2Gi *
must persistentvolumeclaim/data *Bound *2Gi *

kubectl delete pod db
run 20s
    No pod on worker-1 uses the disk of default/data any more: it is detached
    The cloud has detached the disk of default/data from worker-1

kubectl patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "3Gi"}}}}'
run 5s
    Claim default/data asks for 3Gi: its disk grows

kubectl get pvc data -o jsonpath={.status.capacity.storage}:{.status.conditions[0].type}
run 1s
must 2Gi:FileSystemResizePending

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "db", "image": "nginx"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 30s
    default/db on worker-1 needs the disk of default/data: it must be attached there
    The cloud has attached the disk of default/data to worker-1
    The kubelet of worker-1 can now use the disk of default/data: it is attached
    The file system of claim default/data grows to 3Gi

kubectl get pvc data -o jsonpath={.status.capacity.storage}:{.status.conditions}
run 1s
must 3Gi:
