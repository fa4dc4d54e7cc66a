# rule: Restoring a snapshot of etcd brings back what was deleted since, and removes what was created since. With --bump-revision, the kubelets then start and stop containers accordingly.
# source: etcd.io/docs, disaster recovery; kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd (restoring an etcd cluster)
# shows: DataReplaced

cluster control_planes=3 workers=2 zones=1 seed=75 app=none
run 10s
kubectl run old --image=nginx
run 10s
etcdctl snapshot save backup.db
run 1s
must Snapshot saved at backup.db

kubectl run new --image=nginx
run 10s
kubectl delete pod old
run 10s
shell "for m in cp-1 cp-2 cp-3; do scp backup.db $m:; ssh $m etcdutl snapshot restore backup.db --data-dir=restored --bump-revision=1000000000 --mark-compacted --name=$m --initial-advertise-peer-urls=https://$m:2380 --initial-cluster=cp-1=https://cp-1:2380,cp-2=https://cp-2:2380,cp-3=https://cp-3:2380; done"
run 1s
must *restored snapshot*

shell "for m in cp-1 cp-2 cp-3; do ssh $m 'mv /etc/kubernetes/manifests/*.yaml .'; done"
run 5s
shell "for m in cp-1 cp-2 cp-3; do ssh $m 'mv /var/lib/etcd old; mv restored /var/lib/etcd; mv *.yaml /etc/kubernetes/manifests'; done"
run 30s
    etcd on cp-1 starts from a restored snapshot
    etcd on cp-2 starts from a restored snapshot
    etcd on cp-3 starts from a restored snapshot
must etcd on cp-3 starts from a restored snapshot
must etcd on * leads term 2 with 2 of 3 votes
must The API server stored pod default/old: from the new data of etcd*
must The runtime of * started container old of pod default/old again *
must Container new of pod default/new * ended with code 0*

etcdutl snapshot restore other.db
run 1s
must Error: open other.db: no such file or directory
