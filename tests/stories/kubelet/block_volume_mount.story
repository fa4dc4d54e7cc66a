# rule: A raw block volume cannot be mounted as a folder: its pod waits.
# source: kubernetes/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go (createVolumeSpec)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl apply -f - [{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "raw"}, "spec": {"storageClassName": "raw", "volumeMode": "Block", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/dev/sdb"}}}, {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "raw"}, "spec": {"storageClassName": "raw", "volumeMode": "Block", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "raw"}}], "containers": [{"name": "c", "image": "nginx", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}]
run 20s
    persistentvolume/raw created
    persistentvolumeclaim/raw created
    pod/web created

kubectl get events --field-selector reason=FailedMount
run 1s
    LAST SEEN          TYPE      REASON        OBJECT    MESSAGE
    5s (x6 over 20s)   Warning   FailedMount   pod/web   Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC default/raw: volume data has volumeMode Block, but is specified in volumeMounts
must *volume data has volumeMode Block, but is specified in volumeMounts
