# rule: An Event that is deleted in the foreground is gone at once. For a Lease, the garbage collector ends the deletion.
# source: kubernetes/pkg/registry/core/event/strategy.go (DefaultGarbageCollectionPolicy)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Event", "metadata": {"name": "note"}, "involvedObject": {}}
run 1s
    event/note created

kubectl apply -f - {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "lock"}}
run 1s
    lease.coordination.k8s.io/lock created

kubectl delete event/note lease/lock --cascade=foreground
run 2s
    event "note" deleted from default namespace
    lease.coordination.k8s.io "lock" deleted from default namespace

kubectl get event/note lease/lock
run 1s
    Error from server (NotFound): events "note" not found
    Error from server (NotFound): leases.coordination.k8s.io "lock" not found
must 2 times *not found
