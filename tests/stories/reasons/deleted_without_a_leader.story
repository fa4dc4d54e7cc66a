# rule: If a pod is deleted while there is no leader, the next leader replaces it and names the deletion as the cause.
# source: kubernetes/pkg/controller/replicaset/replica_set.go (syncReplicaSet)
# shows: LeadershipAcquired

cluster control_planes=3 workers=2 zones=1 seed=7 app=none
run 10s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
    cp-1/scheduler now leads: it holds the lease kube-scheduler

kubectl create deployment web --image=nginx
run 20s
fault freeze machine={controller-manager-leader} process=controller-manager
kubectl delete pods -l app=web
run 40s
    cp-2/controller-manager now leads: it holds the lease kube-controller-manager

why pod/{pod:web}
    46.0 s The kubelet of worker-1 reported default/web-6dc5cd68db-ffhvh: Running, ready
    beside: 45.4 s The scheduler bound default/web-6dc5cd68db-ffhvh to worker-1
    beside: 45.7 s The runtime of worker-1 made the sandbox of pod default/web-6dc5cd68db-ffhvh, with the address 10.244.1.3
    46.0 s The runtime of worker-1 started container nginx of pod default/web-6dc5cd68db-ffhvh
    beside: 45.7 s The runtime of worker-1 made the sandbox of pod default/web-6dc5cd68db-ffhvh, with the address 10.244.1.3
    45.4 s The scheduler bound default/web-6dc5cd68db-ffhvh to worker-1
    45.4 s The ReplicaSet controller created default/web-6dc5cd68db-ffhvh, because it had 0 of 1
    beside: 45.4 s The controller manager on cp-2 took the Lease, and became the leader
    beside: 12.0 s The ReplicaSet controller counted 1 ready pod of ReplicaSet default/web-6dc5cd68db
    30.1 s The kubelet of worker-1 removed pod default/web-6dc5cd68db-67crg for good
    beside: 30.0 s The kubelet of worker-1 stops pod default/web-6dc5cd68db-67crg: its deletion was asked for
    beside: 30.0 s kubectl deleted default/web-6dc5cd68db-67crg
    30.1 s The runtime of worker-1 removed the sandbox of pod default/web-6dc5cd68db-67crg; 10.244.1.2 is free again
    beside: 30.0 s kubectl deleted default/web-6dc5cd68db-67crg
    30.0 s The kubelet of worker-1 stops pod default/web-6dc5cd68db-67crg: its deletion was asked for
    30.0 s kubectl deleted default/web-6dc5cd68db-67crg
    30.0 s You typed: kubectl delete pods -l app=web
must why * You typed: kubectl delete pods -l app=web
