# rule: A member of etcd that has lost its data cannot simply start again. It must be removed, and added as a new member. A learner does not count for the majority until it is promoted.
# source: kubernetes.io, "Operating etcd clusters for Kubernetes" (replacing a failed etcd member); etcd.io, "Runtime reconfiguration"
# shows: MembershipChanged DataReplaced

cluster control_planes=3 workers=1 zones=1 seed=5 app=none
run 10s
ssh cp-3 'rm -rf /var/lib/etcd/member; pkill etcd'
run 15s
must *has already been bootstrapped*

etcdctl member remove $(etcdctl member list | grep cp-2 | cut -d, -f1)
run 1s
must Error: etcdserver: unhealthy cluster

etcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1)
run 1s
    etcd on cp-3 was removed from the members: a majority is now 2 of 2
must etcd on cp-3 was removed from the members: a majority is now 2 of 2

ssh cp-3 mv /etc/kubernetes/manifests/etcd.yaml .
etcdctl member add cp-3 --learner --peer-urls=https://192.168.1.3:2380
run 1s
    etcd on cp-3 was added as a learner, which has no vote: a majority is now 2 of 2
must etcd on cp-3 was added as a learner*2 of 2

etcdctl member promote $(etcdctl member list | grep unstarted | cut -d, -f1)
run 1s
must *can only promote a learner member which is in sync with leader

ssh cp-3 'sed s/--snapshot-count=10000/--initial-cluster-state=existing/ etcd.yaml > /etc/kubernetes/manifests/etcd.yaml'
run 5s
    etcd on cp-3 starts from an empty data directory
must etcd on cp-3 follows *

fault isolate machine=cp-2
run 5s
etcdctl endpoint health --endpoints=cp-1:2379
run 6s
must Error: unhealthy cluster

heal isolate machine=cp-2
run 5s
etcdctl member promote $(etcdctl member list | grep cp-3 | cut -d, -f1)
run 1s
    etcd on cp-3 was promoted to a voting member: a majority is now 2 of 3
must etcd on cp-3 was promoted to a voting member: a majority is now 2 of 3

fault power_off machine=cp-2
run 5s
etcdctl get /registry/configmaps/kube-system/ --prefix --keys-only --endpoints=cp-3:2379
run 1s
must /registry/configmaps/kube-system/coredns
