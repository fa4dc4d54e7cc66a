# rule: If you scale a workload below its autoscaler's minimum, the autoscaler scales it up and names that change as a cause.
# source: kubernetes/pkg/controller/podautoscaler/horizontal.go (reconcileAutoscaler)
# shows: PlanMade

cluster control_planes=1 workers=2 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl create deployment web --image=nginx --replicas=2
run 10s
    Deployment default/web has no ReplicaSet of its template: its controller creates web-6dc5cd68db with 2 replicas
    ReplicaSet default/web-6dc5cd68db has 0 of 2 pods: its controller creates 2

kubectl autoscale deployment web --min=2 --max=4
run 40s
kubectl scale deployment web --replicas=1
run 20s
    Deployment default/web scales ReplicaSet web-6dc5cd68db down from 2 to 1
    ReplicaSet default/web-6dc5cd68db has 2 pods and wants 1: its controller deletes 1
    HorizontalPodAutoscaler default/web sets Deployment web from 1 to 2 replicas: Current number of replicas below Spec.MinReplicas
    Deployment default/web scales ReplicaSet web-6dc5cd68db up from 1 to 2
    ReplicaSet default/web-6dc5cd68db has 1 of 2 pods: its controller creates 1

why deployment/web
    65.6 s The Deployment controller counted 2 ready pods of Deployment default/web
    65.6 s The ReplicaSet controller counted 2 ready pods of ReplicaSet default/web-6dc5cd68db
    65.6 s The kubelet of worker-1 reported default/web-6dc5cd68db-crgrb: Running, ready
    beside: 65.0 s The scheduler bound default/web-6dc5cd68db-crgrb to worker-1
    beside: 65.3 s The runtime of worker-1 made the sandbox of pod default/web-6dc5cd68db-crgrb, with the address 10.244.1.3
    65.6 s The runtime of worker-1 started container nginx of pod default/web-6dc5cd68db-crgrb
    beside: 65.3 s The runtime of worker-1 made the sandbox of pod default/web-6dc5cd68db-crgrb, with the address 10.244.1.3
    65.0 s The scheduler bound default/web-6dc5cd68db-crgrb to worker-1
    65.0 s The ReplicaSet controller created default/web-6dc5cd68db-crgrb, because it had 1 of 2
    65.0 s The Deployment controller scaled ReplicaSet default/web-6dc5cd68db from 1 to 2
    65.0 s The HorizontalPodAutoscaler controller scaled Deployment default/web from 1 to 2
    beside: 60.0 s The Deployment controller counted 1 ready pod of Deployment default/web
    20.0 s kubectl created HorizontalPodAutoscaler default/web
    20.0 s You typed: kubectl autoscale deployment web --min=2 --max=4
must why beside: * The Deployment controller counted 1 ready pod of Deployment default/web
