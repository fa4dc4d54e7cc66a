# rule: TCP sends lost packets again, after growing delays. A node stays Ready with them, but the leader of etcd soon misses the election time-out of one second.
# source: RFC 6298, section 5; etcd --election-timeout 1000ms; kube-controller-manager --node-monitor-grace-period
# shows: MachineImpaired MachineRepaired LeaderElected

cluster control_planes=3 workers=1 zones=1 seed=7 app=none
run 10s
    etcd on cp-2 leads term 1 with 2 of 3 votes

fault packet_loss machine=worker-1
    The network of worker-1 loses packets

run 70s
must not *Ready is Unknown*

heal packet_loss machine=worker-1
    The network of worker-1 no longer loses packets

fault packet_loss machine={etcd-leader}
    The network of cp-2 loses packets

run 60s
    etcd on cp-3 leads term 2 with 2 of 3 votes
must * leads term *

heal packet_loss machine={that}
    The network of cp-2 no longer loses packets

run 20s
kubectl create configmap tea
run 30s
must configmap/tea created within 100ms
must not * leads term *
