# rule: config sets the namespace that kubectl uses without -n.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/config/set_context.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=69 app=none
run 10s
kubectl config set-context --current --namespace=kube-system
    Context "kubernetes-admin@kubernetes" modified.
must Context "kubernetes-admin@kubernetes" modified.

kubectl get pods
run 1s
    NAME                           READY   STATUS    RESTARTS   AGE
    coredns-84556499d5-hsrkn       1/1     Running   0          10s
    coredns-84556499d5-zrwgg       1/1     Running   0          10s
    etcd-cp-1                      1/1     Running   0          10s
    kindnet-dgc4k                  1/1     Running   0          10s
    kindnet-lsx7g                  1/1     Running   0          10s
    kube-apiserver-cp-1            1/1     Running   0          10s
    kube-controller-manager-cp-1   1/1     Running   0          10s
    kube-proxy-8qzcg               1/1     Running   0          10s
    kube-proxy-rttvw               1/1     Running   0          10s
    kube-scheduler-cp-1            1/1     Running   0          10s
must etcd-cp-1 *Running*
