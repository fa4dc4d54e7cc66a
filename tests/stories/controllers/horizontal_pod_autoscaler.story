# rule: A HorizontalPodAutoscaler first scales its workload to between its minimum and its maximum, 15 s after it was created.
# source: kubernetes/pkg/controller/podautoscaler/horizontal.go (reconcileAutoscaler)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create deployment shop --image=nginx --replicas=1
kubectl apply -f - {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "shop"}, "spec": {"minReplicas": 2, "maxReplicas": 5, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "shop"}}}
run 10s
    Deployment default/shop has no ReplicaSet of its template: its controller creates shop-56cfc5bc78 with 1 replica
    ReplicaSet default/shop-56cfc5bc78 has 0 of 1 pod: its controller creates 1
must not HorizontalPodAutoscaler *

run 10s
    HorizontalPodAutoscaler default/shop sets Deployment shop from 1 to 2 replicas: Current number of replicas below Spec.MinReplicas
    Deployment default/shop scales ReplicaSet shop-56cfc5bc78 up from 1 to 2
    ReplicaSet default/shop-56cfc5bc78 has 1 of 2 pods: its controller creates 1
must 1 times HorizontalPodAutoscaler default/shop sets Deployment shop from 1 to 2 replicas: Current number of replicas below Spec.MinReplicas

kubectl scale deployment shop --replicas=9
run 20s
    Deployment default/shop scales ReplicaSet shop-56cfc5bc78 up from 2 to 9
    ReplicaSet default/shop-56cfc5bc78 has 2 of 9 pods: its controller creates 7
    HorizontalPodAutoscaler default/shop sets Deployment shop from 9 to 5 replicas: Current number of replicas above Spec.MaxReplicas
    Deployment default/shop scales ReplicaSet shop-56cfc5bc78 down from 9 to 5
    ReplicaSet default/shop-56cfc5bc78 has 9 pods and wants 5: its controller deletes 4
must 1 times HorizontalPodAutoscaler default/shop sets Deployment shop from 9 to 5 replicas: Current number of replicas above Spec.MaxReplicas

run 20s
fault kill_process machine=cp-1 process=controller-manager
heal kill_process machine=cp-1 process=controller-manager
run 40s
kubectl scale deployment shop --replicas=1
run 20s
    Deployment default/shop scales ReplicaSet shop-56cfc5bc78 down from 5 to 1
    ReplicaSet default/shop-56cfc5bc78 has 5 pods and wants 1: its controller deletes 4
    HorizontalPodAutoscaler default/shop sets Deployment shop from 1 to 2 replicas: Current number of replicas below Spec.MinReplicas
    Deployment default/shop scales ReplicaSet shop-56cfc5bc78 up from 1 to 2
    ReplicaSet default/shop-56cfc5bc78 has 1 of 2 pods: its controller creates 1
must 1 times HorizontalPodAutoscaler default/shop sets Deployment shop from 1 to 2 replicas: *

why deployment/shop
    118.0 s The Deployment controller counted 2 ready pods of Deployment default/shop
    118.0 s The ReplicaSet controller counted 2 ready pods of ReplicaSet default/shop-56cfc5bc78
    118.0 s The kubelet of worker-1 reported default/shop-56cfc5bc78-578k4: Running, ready
    beside: 117.4 s The scheduler bound default/shop-56cfc5bc78-578k4 to worker-1
    beside: 117.7 s The runtime of worker-1 made the sandbox of pod default/shop-56cfc5bc78-578k4, with the address 10.244.1.11
    118.0 s The runtime of worker-1 started container nginx of pod default/shop-56cfc5bc78-578k4
    beside: 117.7 s The runtime of worker-1 made the sandbox of pod default/shop-56cfc5bc78-578k4, with the address 10.244.1.11
    117.4 s The scheduler bound default/shop-56cfc5bc78-578k4 to worker-1
    117.4 s The ReplicaSet controller created default/shop-56cfc5bc78-578k4, because it had 1 of 2
    117.4 s The Deployment controller scaled ReplicaSet default/shop-56cfc5bc78 from 1 to 2
    117.4 s The HorizontalPodAutoscaler controller scaled Deployment default/shop from 1 to 2
    beside: 110.0 s The Deployment controller counted 1 ready pod of Deployment default/shop
    55.0 s The HorizontalPodAutoscaler controller changed HorizontalPodAutoscaler default/shop
    40.0 s The HorizontalPodAutoscaler controller changed HorizontalPodAutoscaler default/shop
    beside: 31.3 s The Deployment controller counted 9 ready pods of Deployment default/shop
    10.0 s kubectl created HorizontalPodAutoscaler default/shop
    10.0 s You applied HorizontalPodAutoscaler shop
must why * You applied HorizontalPodAutoscaler shop
