# rule: The data directory decides what a member of etcd knows. A restored snapshot or a copy brings back an earlier state, and an empty directory gives an empty cluster. An API server that keeps running notices that only after --bump-revision.
# source: kubernetes.io, "Operating etcd clusters for Kubernetes" (restoring an etcd cluster)
# shows: DataReplaced

cluster control_planes=1 workers=1 zones=1 seed=5 app=none
run 20s
ssh cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt snapshot save snapshot.db
run 6s
must *tls: certificate required*

kubectl exec -n kube-system etcd-cp-1 -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /var/lib/etcd/snapshot.db
run 3s
must Snapshot saved at /var/lib/etcd/snapshot.db

kubectl create configmap copied
run 1s
ssh cp-1 cp -r /var/lib/etcd /var/copy
run 1s
kubectl create configmap late
ssh cp-1 etcdutl --data-dir /var/lib/etcd snapshot restore /var/copy/snapshot.db
run 1s
must Error: data-dir "/var/lib/etcd" not empty or could not be read

ssh cp-1 etcdutl --data-dir /var/lib/new snapshot restore /var/copy/snapshot.db --bump-revision=1000000 --mark-compacted
ssh cp-1 "sed -i 's,path: /var/lib/etcd,path: /var/lib/new,' /etc/kubernetes/manifests/etcd.yaml"
run 10s
    etcd on cp-1 starts from a restored snapshot
must The API server removed configmap default/copied*

ssh cp-1 "sed -i 's,path: /var/lib/new,path: /var/copy,' /etc/kubernetes/manifests/etcd.yaml"
run 10s
    etcd on cp-1 starts from an earlier data directory
must not The API server stored configmap default/copied*

ssh cp-1 pkill kube-apiserver
run 5s
must The API server stored configmap default/copied*
must not The API server stored configmap default/late*

ssh cp-1 rm -rf /var/copy/member
run 50s
    etcd on cp-1 starts from an empty data directory
must *failed to purge snap db file*

ssh cp-1 pkill kube-apiserver
run 20s
must The API server removed deployment kube-system/coredns*
