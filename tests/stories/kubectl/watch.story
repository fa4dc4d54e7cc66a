# rule: kubectl get --watch prints a line for each change, until Ctrl-C ends it; its columns never become narrower.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/get/get.go (watch)
# shows: TerminalWrote TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=57 app=none
run 10s
kubectl get pods --watch
run 1s
kubectl run one --image=nginx
run 10s
    NAME   READY   STATUS    RESTARTS   AGE
    one    0/1     Pending   0          0s
    pod/one created
    one    0/1     Pending   0          0s
    one    0/1     ContainerCreating   0          0s
    one    1/1     Running             0          2s
must one    0/1     Pending   0          0s
must one    0/1     ContainerCreating   0          0s
must one    1/1     Running             0          *

interrupt "kubectl get pods --watch"
    NAME   READY   STATUS    RESTARTS   AGE
    one    0/1     Pending   0          0s
    one    0/1     Pending   0          0s
    one    0/1     ContainerCreating   0          0s
    one    1/1     Running             0          2s
    ^C

run 1s
must ^C

kubectl delete pod one
run 10s
    pod "one" deleted from default namespace
    pod "one" deleted from default namespace
must not one *
