# rule: A claim that a pod uses with readOnly cannot be written by any of its containers.
# source: kubernetes/pkg/kubelet/kubelet_pods.go (makeMounts)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
run 1s
    persistentvolumeclaim/data created

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data", "readOnly": true}}]}}
run 20s
    pod/web created

kubectl exec web -- touch /data/x
run 1s
    touch: /data/x: Read-only file system
    command terminated with exit code 1
must *Read-only file system*
