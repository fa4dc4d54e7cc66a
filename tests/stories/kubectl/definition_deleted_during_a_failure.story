# rule: The deletion of a CustomResourceDefinition continues after the API server restarts.
# source: apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go
# shows: ObjectStored

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
    The API server stored node worker-1: created, rev 2
    The API server stored namespace default: created, rev 3
    The API server stored namespace kube-node-lease: created, rev 4
    The API server stored namespace kube-public: created, rev 5
    The API server stored namespace kube-system: created, rev 6
    The API server stored node worker-1: Ready is True, rev 7
    The API server stored node worker-1: changed, rev 12
    The API server stored node worker-1: no longer tainted node.kubernetes.io/not-ready:NoSchedule, rev 23

kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.example.com"}, "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
run 1s
    The API server stored customresourcedefinition lamps.example.com: created, rev 53

kubectl apply -f - {"apiVersion": "example.com/v1", "kind": "Lamp", "metadata": {"name": "desk"}}
run 1s
    The API server stored lamp default/desk: created, rev 58

kubectl delete crd lamps.example.com --wait=false
run 2ms
fault kill_process machine=cp-1 process=api-server
run 1s
heal kill_process machine=cp-1 process=api-server
run 70s
    The API server stored customresourcedefinition lamps.example.com: marked for deletion, rev 59
    The API server removed lamp default/desk: gone for good, rev 60
    The API server removed customresourcedefinition lamps.example.com: gone for good, rev 61
must The API server removed lamp* default/desk: gone for good*
must The API server removed customresourcedefinition lamps.example.com: gone for good*
