# rule: etcdctl lists the members and the keys. A member is healthy if it can answer a read, for which it needs a majority.
# source: etcd etcdctl/ctlv3/command (member_command.go, ep_command.go, get_command.go)
# shows: TerminalPrinted

cluster control_planes=3 workers=1 zones=1 seed=27 app=none
run 10s
etcdctl member list -w table
run 1s
    +------------------+---------+------+--------------------------+--------------------------+------------+
    |        ID        | STATUS  | NAME |        PEER ADDRS        |       CLIENT ADDRS       | IS LEARNER |
    +------------------+---------+------+--------------------------+--------------------------+------------+
    |  21b9ef35413b514 | started | cp-2 | https://192.168.1.2:2380 | https://192.168.1.2:2379 |      false |
    |  361c924cbd55a81 | started | cp-3 | https://192.168.1.3:2380 | https://192.168.1.3:2379 |      false |
    | 6a334dca0ee7ecec | started | cp-1 | https://192.168.1.1:2380 | https://192.168.1.1:2379 |      false |
    +------------------+---------+------+--------------------------+--------------------------+------------+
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
    {"level":"warn","ts":"2026-01-01T00:00:22.000500Z","msg":"retrying of unary invoker failed","target":"cp-3:2379","error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \"transport: Error while dialing: dial tcp cp-3:2379: connect: no route to host\""}
    cp-1:2379 is healthy: successfully committed proposal: took = 1.5ms
    cp-2:2379 is healthy: successfully committed proposal: took = 1ms
    cp-3:2379 is unhealthy: failed to commit proposal: context deadline exceeded
    Error: unhealthy cluster
must cp-1:2379 is healthy*
must cp-3:2379 is unhealthy*
