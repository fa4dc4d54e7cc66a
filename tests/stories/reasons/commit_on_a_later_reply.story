# rule: An entry that is committed when a later reply arrives is because of its own proposal, not of what that reply was about.
# source: Raft paper, sections 5.3 and 5.4; etcd server/etcdserver/v3_server.go (a proposal is answered when its own entry is applied)
# shows: LeaderElected

cluster control_planes=3 workers=3 zones=1 seed=41 app=none
run 10s
    etcd on cp-2 leads term 1 with 2 of 3 votes

fault slow_link machine={etcd-leader}
kubectl create deployment first --image=nginx --replicas=1
kubectl create deployment second --image=nginx --replicas=1
run 20s
why pod/first
    19.6 s The kubelet of worker-2 reported default/first-5796f7cf86-tq5c2: Running, ready
    beside: 16.0 s The scheduler bound default/first-5796f7cf86-tq5c2 to worker-2
    beside: 16.7 s The runtime of worker-2 made the sandbox of pod default/first-5796f7cf86-tq5c2, with the address 10.244.2.2
    18.4 s The runtime of worker-2 started container nginx of pod default/first-5796f7cf86-tq5c2
    beside: 16.0 s The scheduler bound default/first-5796f7cf86-tq5c2 to worker-2
    beside: 16.7 s The runtime of worker-2 made the sandbox of pod default/first-5796f7cf86-tq5c2, with the address 10.244.2.2
    18.3 s worker-2 pulled the image nginx in 1.6 s
    16.0 s The scheduler bound default/first-5796f7cf86-tq5c2 to worker-2
    14.4 s The ReplicaSet controller created default/first-5796f7cf86-tq5c2, because it had 0 of 1
    12.8 s The Deployment controller created ReplicaSet default/first-5796f7cf86
    11.2 s kubectl created Deployment default/first
    10.0 s You typed: kubectl create deployment first --image=nginx --replicas=1
must why * You typed: kubectl create deployment first --image=nginx --replicas=1
must not why *kubectl create deployment second*

why pod/second
    19.6 s The kubelet of worker-3 reported default/second-76ccd754f4-bn497: Running, ready
    beside: 16.0 s The scheduler bound default/second-76ccd754f4-bn497 to worker-3
    beside: 16.7 s The runtime of worker-3 made the sandbox of pod default/second-76ccd754f4-bn497, with the address 10.244.3.2
    18.4 s The runtime of worker-3 started container nginx of pod default/second-76ccd754f4-bn497
    beside: 16.0 s The scheduler bound default/second-76ccd754f4-bn497 to worker-3
    beside: 16.7 s The runtime of worker-3 made the sandbox of pod default/second-76ccd754f4-bn497, with the address 10.244.3.2
    18.3 s worker-3 pulled the image nginx in 1.6 s
    16.0 s The scheduler bound default/second-76ccd754f4-bn497 to worker-3
    14.4 s The ReplicaSet controller created default/second-76ccd754f4-bn497, because it had 0 of 1
    12.8 s The Deployment controller created ReplicaSet default/second-76ccd754f4
    11.2 s kubectl created Deployment default/second
    10.0 s You typed: kubectl create deployment second --image=nginx --replicas=1
must why * You typed: kubectl create deployment second --image=nginx --replicas=1
must not why *kubectl create deployment first*
