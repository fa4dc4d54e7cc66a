# rule: kubectl delete says that it found no resources only if it found none of any type, and says so once.
# source: k8s.io/kubectl/pkg/cmd/delete/delete.go (DeleteResult)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl create deployment web --image=nginx --replicas=0
run 1s
    deployment.apps/web created

kubectl delete all -l app=web
run 2s
    deployment.apps "web" deleted from default namespace
    replicaset.apps "web-6dc5cd68db" deleted from default namespace
must deployment.apps "web" deleted*
must not No resources found

kubectl delete all -l app=web
run 2s
    No resources found
must 1 times No resources found
