# rule: An expired certificate does not end a connection, but prevents new ones. A member of etcd that is restarted then cannot return to the others, and an API server finds no etcd.
# source: etcd.io/docs, transport security model; kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs
# shows: CertificatesExpired CertificatesRenewed LeaderElected BackendDown BackendUp

cluster control_planes=3 workers=1 zones=1 seed=77 app=none certificates=20
run 60s
    etcd on cp-2 leads term 1 with 2 of 3 votes
    The certificates on cp-1 expired
    The certificates on cp-2 expired
    The certificates on cp-3 expired
must not etcd on * no longer leads *

ssh cp-1 killall etcd
ssh cp-2 killall etcd
run 30s
    The load balancer no longer uses the API server on cp-1: etcd check failed
    The load balancer no longer uses the API server on cp-2: etcd check failed
    The load balancer no longer uses the API server on cp-3: etcd check failed
must not etcd on * leads term *
must The load balancer no longer uses the API server on cp-1: *

ssh cp-1 kubeadm certs renew all | tail -1
    cp-1 got new certificates

run 20s
must not etcd on * leads term *

ssh cp-2 kubeadm certs renew all | tail -1
    cp-2 got new certificates

run 20s
    etcd on cp-2 leads term 2 with 2 of 3 votes
    The load balancer uses the API server on cp-2 again
    The load balancer uses the API server on cp-1 again
must etcd on * leads term * with 2 of 3 votes
must The load balancer uses the API server on cp-1 again
