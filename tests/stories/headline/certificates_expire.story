# rule: When the certificates of the control plane expire, scheduler and controller-manager are refused and stop. They act again when they have been restarted with new certificates.
# source: kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs; kubernetes/staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go
# shows: CertificatesExpired CertificatesRenewed LeadershipLost LeadershipAcquired ProcessStopped ProcessStarted TerminalPrinted

cluster control_planes=3 workers=2 zones=1 seed=76 app=none certificates=20
run 40s
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
    cp-1/scheduler now leads: it holds the lease kube-scheduler
    The certificates on cp-1 expired
    The certificates on cp-2 expired
    The certificates on cp-3 expired
    cp-1/controller-manager no longer leads kube-controller-manager: it could not renew the lease for 10 s
    controller-manager on cp-1 exited with code 1
    cp-1/scheduler no longer leads kube-scheduler: it could not renew the lease for 10 s
    scheduler on cp-1 exited with code 1
    controller-manager started on cp-1
    scheduler started on cp-1
must cp-*/scheduler no longer leads kube-scheduler: it could not renew the lease for 10 s within 31s
must cp-*/controller-manager no longer leads kube-controller-manager: it could not renew the lease for 10 s within 31s

kubectl get nodes
run 1s
    Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-01-01T00:00:40Z is after 2026-01-01T00:00:20Z
must Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-01-01T00:00:40Z is after 2026-01-01T00:00:20Z

kubectl get nodes --insecure-skip-tls-verify
run 1s
    error: You must be logged in to the server (Unauthorized)
must error: You must be logged in to the server (Unauthorized)

ssh cp-1 kubeadm certs check-expiration | grep admin.conf
    admin.conf                 Jan 01, 2026 00:00 UTC   <invalid>       ca                      no
    super-admin.conf           Jan 01, 2026 00:00 UTC   <invalid>       ca                      no

run 1s
must admin.conf * Jan 01, 2026 00:00 UTC   <invalid>       ca                      no*

ssh cp-1 grep -c x509 /var/log/containers/kube-apiserver*.log
    12

run 1s
must not 0

shell "for host in cp-1 cp-2 cp-3; do ssh $host kubeadm certs renew all | grep serving; done"
    cp-1 got new certificates

run 20s
    cp-2 got new certificates
    cp-3 got new certificates
    certificate for serving the Kubernetes API renewed
    certificate for serving etcd renewed
    certificate for serving the Kubernetes API renewed
    certificate for serving etcd renewed
    certificate for serving the Kubernetes API renewed
    certificate for serving etcd renewed
must cp-3 got new certificates
must not * now leads: *

scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
    admin.conf                                    100% 1893     5.5MB/s   00:00

kubectl get nodes
run 1s
    NAME       STATUS   ROLES           AGE   VERSION
    cp-1       Ready    control-plane   64s   v1.37.0
    cp-2       Ready    control-plane   64s   v1.37.0
    cp-3       Ready    control-plane   64s   v1.37.0
    worker-1   Ready    <none>          64s   v1.37.0
    worker-2   Ready    <none>          64s   v1.37.0
must NAME * STATUS *

ssh cp-1 killall kube-scheduler kube-controller-manager
run 30s
    scheduler on cp-1 stopped
    controller-manager on cp-1 stopped
    ssh printed nothing
    scheduler started on cp-1
    controller-manager started on cp-1
    cp-1/scheduler now leads: it holds the lease kube-scheduler
    cp-1/controller-manager now leads: it holds the lease kube-controller-manager
must cp-1/scheduler now leads: it holds the lease kube-scheduler
must cp-1/controller-manager now leads: it holds the lease kube-controller-manager
