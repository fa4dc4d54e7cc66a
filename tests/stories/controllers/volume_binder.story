# rule: A claim gets the smallest volume that satisfies it. When the claim is gone, a retained volume is released.
# source: kubernetes/pkg/controller/volume/persistentvolume/pv_controller.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=28 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "large"}, "spec": {"storageClassName": "manual", "capacity": {"storage": "10Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/mnt/large"}}}
kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "small"}, "spec": {"storageClassName": "manual", "capacity": {"storage": "5Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/mnt/small"}}}
run 1s
    persistentvolume/large created
    persistentvolume/small created
    Volume large is free
    Volume small is free

kubectl apply -f - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "notes"}, "spec": {"storageClassName": "manual", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "3Gi"}}}}
run 1s
    persistentvolumeclaim/notes created
    Volume small satisfies claim default/notes: they are bound to each other

kubectl get pvc notes
run 1s
    NAME    STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
    notes   Bound    small    5Gi        RWO            manual         <unset>                 1s
must notes *Bound *small *5Gi *RWO *manual *

kubectl delete pvc notes
run 1s
    default/notes can be deleted: no pod uses it
    persistentvolumeclaim "notes" deleted from default namespace
    Volume small is released: its claim default/notes is gone

kubectl get pv
run 1s
    NAME    CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS      CLAIM           STORAGECLASS   VOLUMEATTRIBUTESCLASS   REASON   AGE
    large   10Gi       RWO            Retain           Available                   manual         <unset>                          4s
    small   5Gi        RWO            Retain           Released    default/notes   manual         <unset>                          4s
must large *Available *
must small *Retain *Released *default/notes *
