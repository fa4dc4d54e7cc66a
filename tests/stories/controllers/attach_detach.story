# rule: A network disk is attached to the node of its pod. If the node fails, both remain there until it gets the taint out-of-service. Then both move, with the data.
# source: kubernetes/pkg/controller/volume/attachdetach/reconciler/reconciler.go
# shows: PlanMade PodScheduledTo

cluster control_planes=1 workers=2 zones=1 seed=31 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"serviceName": "db", "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"storageClassName": "network-disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]}}
run 30s
    StatefulSet default/db has a new template, which its controller keeps as db-7fc7f94678
    StatefulSet default/db lacks db-0: its controller creates 1 pod
    The scheduler chose worker-1 for default/db-0: it has the highest score of 2 nodes that fit
    Claim default/data-db-0 finds no volume: disk.csi.cloud.example must provision one
    Claim default/data-db-0 gets a network disk
    Volume pvc-30f38d9b-45ea-41b7-b597-904f646f39d0 satisfies claim default/data-db-0: they are bound to each other
    default/db-0 on worker-1 needs the disk of default/data-db-0: it must be attached there
    The cloud has attached the disk of default/data-db-0 to worker-1
    The kubelet of worker-1 can now use the disk of default/data-db-0: it is attached
must *default/db-0: Running, ready*

kubectl get volumeattachments
run 1s
must *disk.csi.cloud.example *worker-1 *true *

kubectl exec db-0 -- sh -c 'echo row > /data/table'
run 1s
fault power_off machine=worker-1
run 15m
    worker-1 is not ready, so its 3 pods are marked not ready and get no traffic
    The node controller taints worker-1 unreachable:NoSchedule
    The node controller taints worker-1 unreachable:NoExecute
    worker-1 is tainted node.kubernetes.io/unreachable; default/db-0 tolerated it for 300 s, which have passed: the taint eviction controller deletes it
must not The scheduler chose *

kubectl taint nodes worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
run 40s
    worker-1 is out of service, so its deleted pod default/db-0 is removed without waiting for it
    worker-1 is out of service: the disk of default/data-db-0 is detached from it without waiting
    StatefulSet default/db lacks db-0: its controller creates 1 pod
    The scheduler chose worker-2 for default/db-0: no other node fits
    The cloud has detached the disk of default/data-db-0 from worker-1
    default/db-0 on worker-2 needs the disk of default/data-db-0: it must be attached there
    The cloud has attached the disk of default/data-db-0 to worker-2
    The kubelet of worker-2 can now use the disk of default/data-db-0: it is attached
must *default/db-0: Running, ready*

kubectl exec db-0 -- cat /data/table
run 1s
must row

why pod/db-0
    972.1 s The kubelet of worker-2 reported default/db-0: Running, ready
    beside: 960.2 s The scheduler bound default/db-0 to worker-2
    beside: 970.4 s The runtime of worker-2 made the sandbox of pod default/db-0, with the address 10.244.2.2
    beside: 964.2 s Node worker-2 got a volume
    972.1 s The runtime of worker-2 started container db of pod default/db-0
    beside: 960.2 s The scheduler bound default/db-0 to worker-2
    beside: 970.4 s The runtime of worker-2 made the sandbox of pod default/db-0, with the address 10.244.2.2
    beside: 964.2 s Node worker-2 got a volume
    972.0 s worker-2 pulled the image nginx in 1.6 s
    beside: 964.2 s Node worker-2 got a volume
    960.2 s The scheduler bound default/db-0 to worker-2
    960.2 s The StatefulSet controller created default/db-0, because it had 0 of 1
    960.2 s The pod garbage collector on cp-1 removed pod default/db-0 for good
    beside: 400.2 s Taint eviction deleted default/db-0: 300 s of toleration ended
    942.0 s Node worker-1 was tainted out-of-service=nodeshutdown:NoExecute
    942.0 s You typed: kubectl taint nodes worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
must why *Node worker-2 got a volume
must why *Taint eviction deleted default/db-0*
must why *You typed: kubectl taint nodes worker-1 *
