# rule: A StatefulSet creates the missing claims of a pending pod.
# source: kubernetes/pkg/controller/statefulset/stateful_set_control.go (processReplica)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]}}
run 20s
    statefulset.apps/db created

kubectl delete pvc data-db-0 --wait=false
run 1s
    persistentvolumeclaim "data-db-0" deleted from default namespace

kubectl delete pod db-0
run 30s
    pod "db-0" deleted from default namespace

kubectl get pods,pvc
run 1s
    NAME       READY   STATUS    RESTARTS   AGE
    pod/db-0   1/1     Running   0          30s
    NAME                              STATUS   VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
    persistentvolumeclaim/data-db-0   Bound    pvc-c1b99147-ceed-46d7-a59b-bd9f69623e30   1Gi        RWO            standard       <unset>                 30s
must pod/db-0 * Running *
must persistentvolumeclaim/data-db-0 * Bound *
