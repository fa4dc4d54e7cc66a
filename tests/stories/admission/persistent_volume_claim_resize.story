# rule: A claim may only grow if its StorageClass allows that.
# source: kubernetes/plugin/pkg/admission/storage/persistentvolume/resize/admission.go
# shows: RequestRefused

cluster control_planes=1 workers=1 zones=1 seed=28 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
kubectl run user --image=nginx --overrides='{"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}'
run 20s
kubectl patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
run 1s
    The API server on cp-1 refused kubernetes-admin to patch persistentvolumeclaims: persistentvolumeclaims "data" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize
must *"data" is forbidden: only dynamically provisioned pvc can be resized*
