# rule: etcdctl lists the members and the keys. A member is healthy if it can answer a read, for which it needs a majority.
# source: etcd etcdctl/ctlv3/command (member_command.go, ep_command.go, get_command.go)
# shows: TerminalPrinted

cluster control_planes=3 workers=1 zones=1 seed=27 app=none
run 10s
etcdctl member list -w table
run 1s
    +------------------+---------+------+-------------------+-------------------+------------+
    |        ID        |  STATUS | NAME |     PEER ADDRS    |    CLIENT ADDRS   | IS LEARNER |
    +------------------+---------+------+-------------------+-------------------+------------+
    | 670366b43c2c994a | started | cp-3 | https://cp-3:2380 | https://cp-3:2379 |      false |
    |  9c5ac0e20acd218 | started | cp-1 | https://cp-1:2380 | https://cp-1:2379 |      false |
    | b368d2b678bca0ef | started | cp-2 | https://cp-2:2380 | https://cp-2:2379 |      false |
    +------------------+---------+------+-------------------+-------------------+------------+
must *| started | cp-2 |*

etcdctl get /registry/namespaces/ --prefix --keys-only --limit=2 --cacert=ca.crt
run 1s
    /registry/namespaces/default
    /registry/namespaces/kube-node-lease
must /registry/namespaces/kube-node-lease
must not /registry/namespaces/kube-system

fault power_off machine=cp-3
run 5s
etcdctl endpoint health
run 6s
    cp-2:2379 is healthy: successfully committed proposal: took = 1ms
    cp-1:2379 is healthy: successfully committed proposal: took = 1.5ms
    cp-3:2379 is unhealthy: failed to commit proposal: context deadline exceeded
    Error: unhealthy cluster
must cp-1:2379 is healthy*
must cp-3:2379 is unhealthy*
