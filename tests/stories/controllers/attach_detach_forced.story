# rule: A disk that only one node may use stays attached to a dead node for six minutes after its pod was removed. Then it is detached by force.
# source: kubernetes/pkg/controller/volume/attachdetach/attach_detach_controller.go (maxWaitForUnmountDuration), reconciler/reconciler.go
# shows: PlanMade PodScheduledTo

cluster control_planes=1 workers=2 zones=1 seed=31 app=none
run 20s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"storageClassName": "network-disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "one"}, "spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-1"}, "containers": [{"name": "db", "image": "nginx"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 30s
    The scheduler chose worker-1 for default/one: no other node fits
    Claim default/data finds no volume: disk.csi.cloud.example must provision one
    Claim default/data gets a network disk
    Volume pvc-42cdfdb7-00ed-46e5-9348-bee29a8be8aa satisfies claim default/data: they are bound to each other
    default/one on worker-1 needs the disk of default/data: it must be attached there
    The cloud has attached the disk of default/data to worker-1
    The kubelet of worker-1 can now use the disk of default/data: it is attached

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "two"}, "spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-2"}, "containers": [{"name": "db", "image": "nginx"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}
run 3m
    The scheduler chose worker-2 for default/two: no other node fits

kubectl get events
run 1s
must *Waiting for detach for volume "pvc-*" Volume is already used by pod(s) one
must not *Unable to attach or mount volumes*

fault power_off machine=worker-1
run 1m
    worker-1 is not ready, so its 3 pods are marked not ready and get no traffic
    The node controller taints worker-1 unreachable:NoSchedule
    The node controller taints worker-1 unreachable:NoExecute

kubectl delete pod one --force
run 350s
must not *it is detached by force

run 20s
    worker-1 has not released the disk of default/data for 6 min: it is detached by force
    The cloud has detached the disk of default/data from worker-1
    default/two on worker-2 needs the disk of default/data: it must be attached there
    The cloud has attached the disk of default/data to worker-2
    The kubelet of worker-2 can now use the disk of default/data: it is attached
must worker-1 has not released the disk of default/data for 6 min: it is detached by force

run 3m
must *default/two: Running, ready*
