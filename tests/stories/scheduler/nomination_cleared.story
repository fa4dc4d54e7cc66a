# rule: Binding a pod clears its nominated node.
# source: kubernetes/pkg/registry/core/pod/storage/storage.go (ClearingNominatedNodeNameAfterBinding)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl create priorityclass high --value=1000
run 1s
    priorityclass.scheduling.k8s.io/high created

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "low"}, "spec": {"containers": [{"name": "c", "image": "nginx", "resources": {"requests": {"cpu": "3"}}}]}}
run 10s
    pod/low created

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "high"}, "spec": {"containers": [{"name": "c", "image": "nginx", "resources": {"requests": {"cpu": "3"}}}], "priorityClassName": "high"}}
run 15s
    pod/high created

kubectl get pods -o wide
run 1s
    NAME   READY   STATUS    RESTARTS   AGE   IP           NODE       NOMINATED NODE   READINESS GATES
    high   1/1     Running   0          15s   10.244.1.3   worker-1   <none>           <none>
must high * Running * worker-1 * <none> * <none>
