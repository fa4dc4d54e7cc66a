# rule: When a definition is deleted, the garbage collector forgets the objects of its kind.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (resyncMonitors)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=32 app=none
run 10s
kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.home.example.com"}, "spec": {"group": "home.example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
run 1s
    customresourcedefinition.apiextensions.k8s.io/lamps.home.example.com created

kubectl apply -f - {"apiVersion": "home.example.com/v1", "kind": "Lamp", "metadata": {"name": "desk", "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "gone", "uid": "1"}]}}
run 2s
    lamp.home.example.com/desk created

kubectl get lamps
run 1s
    No resources found in default namespace.
must No resources found in default namespace.

kubectl delete crd lamps.home.example.com
run 6m
    customresourcedefinition.apiextensions.k8s.io "lamps.home.example.com" deleted

kubectl get crd
run 1s
    No resources found
must No resources found*
