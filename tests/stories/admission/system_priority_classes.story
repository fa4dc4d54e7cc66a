# rule: The priority classes of the system cannot be deleted.
# source: kubernetes/pkg/registry/scheduling/priorityclass/storage/storage.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl create priorityclass high --value=1000
run 1s
    priorityclass.scheduling.k8s.io/high created

kubectl delete priorityclass high system-node-critical
run 1s
    priorityclass.scheduling.k8s.io "high" deleted
    Error from server (Forbidden): priorityclasses.scheduling.k8s.io "system-node-critical" is forbidden: this is a system priority class and cannot be deleted
must * "high" deleted
must *"system-node-critical" is forbidden: this is a system priority class and cannot be deleted
