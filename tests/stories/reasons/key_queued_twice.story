# rule: A key that several changes made due is decided once, and the decision names the latest change of each object.
# source: client-go util/workqueue/queue.go (a key is in the queue once); pkg/controller/replicaset/replica_set.go
# shows: PlanMade

cluster control_planes=1 workers=2 zones=1 seed=42 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl create deployment web --image=nginx --replicas=4
run 20s
    Deployment default/web has no ReplicaSet of its template: its controller creates web-6dc5cd68db with 4 replicas
    ReplicaSet default/web-6dc5cd68db has 0 of 4 pods: its controller creates 4

kubectl delete pods -l app=web
run 1s
    ReplicaSet default/web-6dc5cd68db has 3 of 4 pods: its controller creates 1
    ReplicaSet default/web-6dc5cd68db has 1 of 4 pods: its controller creates 3

why pod/{pod:web}
    30.6 s The kubelet of worker-2 reported default/web-6dc5cd68db-c6shs: Running, ready
    beside: 30.0 s The scheduler bound default/web-6dc5cd68db-c6shs to worker-2
    beside: 30.3 s The runtime of worker-2 made the sandbox of pod default/web-6dc5cd68db-c6shs, with the address 10.244.2.4
    30.6 s The runtime of worker-2 started container nginx of pod default/web-6dc5cd68db-c6shs
    beside: 30.3 s The runtime of worker-2 made the sandbox of pod default/web-6dc5cd68db-c6shs, with the address 10.244.2.4
    30.0 s The scheduler bound default/web-6dc5cd68db-c6shs to worker-2
    30.0 s The ReplicaSet controller created default/web-6dc5cd68db-c6shs, because it had 1 of 4
    beside: 30.0 s kubectl deleted default/web-6dc5cd68db-sj8ql
    beside: 30.0 s kubectl deleted default/web-6dc5cd68db-h6xqd
    beside: 30.0 s The ReplicaSet controller counted 3 ready pods of ReplicaSet default/web-6dc5cd68db
    30.0 s kubectl deleted default/web-6dc5cd68db-twk7z
    30.0 s You typed: kubectl delete pods -l app=web
must why * The ReplicaSet controller created *
must why * kubectl deleted *
must why * You typed: kubectl delete pods -l app=web
must not why *kubectl create deployment*
