# rule: A pod with a generic ephemeral volume gets a claim of its own, which is deleted with the pod.
# source: kubernetes/pkg/controller/volume/ephemeral/controller.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=32 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "db", "image": "pause"}], "volumes": [{"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}}}]}}
run 3s
    pod/db created

kubectl get pvc
run 1s
    NAME         STATUS   VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
    db-scratch   Bound    pvc-96dfabe6-6b70-4a1e-9445-659a88f5eadd   1Gi        RWO            standard       <unset>                 3s
must db-scratch *Bound *

kubectl delete pod db
run 35s
    pod "db" deleted from default namespace

kubectl get pvc
run 1s
    No resources found in default namespace.
must No resources found in default namespace.

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"name": "db", "image": "pause"}], "volumes": [{"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}}}]}}
run 5s
    pod/db created

kubectl delete pod db --cascade=foreground
run 40s
    pod "db" deleted from default namespace
must The API server removed persistentvolumeclaim default/db-scratch*
must The API server removed pod default/db*
