# rule: get shows a table; a name that is not there is an error, an empty list is none.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/get/get.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=50 app=none
run 10s
kubectl create deployment front --image=nginx --replicas=2
run 10s
    deployment.apps/front created

kubectl get deployments
run 1s
    NAME    READY   UP-TO-DATE   AVAILABLE   AGE
    front   2/2     2            2           10s
must NAME * READY * UP-TO-DATE * AVAILABLE * AGE
must front * 2/2 * 2 * 2 *

kubectl get pod nobody
run 1s
    Error from server (NotFound): pods "nobody" not found
must Error from server (NotFound): pods "nobody" not found

kubectl get services -n kube-public
run 1s
    No resources found in kube-public namespace.
must No resources found in kube-public namespace.

kubectl get nodes -L topology.kubernetes.io/zone,disk
run 1s
    NAME       STATUS   ROLES           AGE   VERSION   ZONE   DISK
    cp-1       Ready    control-plane   23s   v1.37.0   a
    worker-1   Ready    <none>          23s   v1.37.0   a
must NAME * VERSION * ZONE * DISK
must worker-1 * a

kubectl get --raw /readyz
run 1s
    ok
must ok

kubectl get --raw /readyz?verbose
run 1s
    [+]ping ok
    [+]log ok
    [+]etcd ok
    [+]etcd-readiness ok
    [+]informer-sync ok
    [+]shutdown ok
    readyz check passed
must *?+?informer-sync ok*
must *readyz check passed
