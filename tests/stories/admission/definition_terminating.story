# rule: While a definition is being deleted, no object of its kind can be created.
# source: kubernetes/staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go (forbidCreateAdmission)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.example.com"}, "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
run 1s
    customresourcedefinition.apiextensions.k8s.io/lamps.example.com created

kubectl apply -f - {"apiVersion": "example.com/v1", "kind": "Lamp", "metadata": {"name": "desk", "finalizers": ["example.com/unplug"]}}
run 1s
    lamp.example.com/desk created

kubectl delete crd lamps.example.com
run 1s
kubectl apply -f - {"apiVersion": "example.com/v1", "kind": "Lamp", "metadata": {"name": "floor"}}
run 1s
    Error from server (Forbidden): error when creating "STDIN": lamps.example.com "floor" is forbidden: create not allowed while custom resource definition is terminating
must *create not allowed while custom resource definition is terminating
