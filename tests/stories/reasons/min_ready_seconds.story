# rule: What follows when a pod has been ready for minReadySeconds is because of what made it ready.
# source: kubernetes/pkg/controller/replicaset/replica_set.go (syncReplicaSet, minReadySeconds)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "shop"}, "spec": {"minReadySeconds": 5, "replicas": 2, "strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}, "selector": {"matchLabels": {"app": "shop"}}, "template": {"metadata": {"labels": {"app": "shop"}}, "spec": {"containers": [{"name": "main", "image": "nginx"}]}}}}
run 15s
    Deployment default/shop has no ReplicaSet of its template: its controller creates shop-65df8448c with 2 replicas
    ReplicaSet default/shop-65df8448c has 0 of 2 pods: its controller creates 2

kubectl set image deployment/shop main=nginx:1.27
run 30s
    Deployment default/shop has no ReplicaSet of its template: its controller creates shop-7bf958cc77 with 0 replicas
    Deployment default/shop scales ReplicaSet shop-65df8448c down from 2 to 1
    ReplicaSet default/shop-65df8448c has 2 pods and wants 1: its controller deletes 1
    Deployment default/shop scales ReplicaSet shop-7bf958cc77 up from 0 to 1
    ReplicaSet default/shop-7bf958cc77 has 0 of 1 pod: its controller creates 1
    Deployment default/shop scales ReplicaSet shop-65df8448c down from 1 to 0
    ReplicaSet default/shop-65df8448c has 1 pod and wants 0: its controller deletes 1
    Deployment default/shop scales ReplicaSet shop-7bf958cc77 up from 1 to 2
    ReplicaSet default/shop-7bf958cc77 has 1 of 2 pods: its controller creates 1

why deployment/shop
    32.6 s The Deployment controller counted 2 ready pods of Deployment default/shop
    32.6 s The ReplicaSet controller counted 2 ready pods of ReplicaSet default/shop-7bf958cc77
    32.6 s The kubelet of worker-1 reported default/shop-7bf958cc77-l99kk: Running, ready
    beside: 32.0 s The scheduler bound default/shop-7bf958cc77-l99kk to worker-1
    beside: 32.3 s The runtime of worker-1 made the sandbox of pod default/shop-7bf958cc77-l99kk, with the address 10.244.1.5
    32.6 s The runtime of worker-1 started container main of pod default/shop-7bf958cc77-l99kk
    beside: 32.3 s The runtime of worker-1 made the sandbox of pod default/shop-7bf958cc77-l99kk, with the address 10.244.1.5
    32.0 s The scheduler bound default/shop-7bf958cc77-l99kk to worker-1
    32.0 s The ReplicaSet controller created default/shop-7bf958cc77-l99kk, because it had 1 of 2
    32.0 s The Deployment controller scaled ReplicaSet default/shop-7bf958cc77 from 1 to 2
    beside: 32.0 s The Deployment controller scaled ReplicaSet default/shop-65df8448c from 1 to 0
    32.0 s The Deployment controller changed Deployment default/shop
    32.0 s The ReplicaSet controller changed ReplicaSet default/shop-7bf958cc77
    27.0 s The ReplicaSet controller counted 1 ready pod of ReplicaSet default/shop-7bf958cc77
    27.0 s The kubelet of worker-1 reported default/shop-7bf958cc77-slgxb: Running, ready
    beside: 25.0 s The scheduler bound default/shop-7bf958cc77-slgxb to worker-1
    beside: 25.3 s The runtime of worker-1 made the sandbox of pod default/shop-7bf958cc77-slgxb, with the address 10.244.1.4
    27.0 s The runtime of worker-1 started container main of pod default/shop-7bf958cc77-slgxb
    beside: 25.0 s The scheduler bound default/shop-7bf958cc77-slgxb to worker-1
    beside: 25.3 s The runtime of worker-1 made the sandbox of pod default/shop-7bf958cc77-slgxb, with the address 10.244.1.4
    26.9 s worker-1 pulled the image nginx:1.27 in 1.6 s
    25.0 s The scheduler bound default/shop-7bf958cc77-slgxb to worker-1
    25.0 s The ReplicaSet controller created default/shop-7bf958cc77-slgxb, because it had 0 of 1
    25.0 s The Deployment controller scaled ReplicaSet default/shop-7bf958cc77 from 0 to 1
    beside: 25.0 s The Deployment controller scaled ReplicaSet default/shop-65df8448c from 2 to 1
    beside: 25.0 s The ReplicaSet controller changed ReplicaSet default/shop-7bf958cc77
    25.0 s The Deployment controller changed Deployment default/shop
    beside: 25.0 s The Deployment controller created ReplicaSet default/shop-7bf958cc77
    25.0 s The Deployment controller changed Deployment default/shop
    25.0 s kubectl gave Deployment default/shop a new template
    25.0 s You typed: kubectl set image deployment/shop main=nginx:1.27
must why * You typed: kubectl set image deployment/shop main=nginx:1.27
