# rule: A definition whose kind is not served holds up no controller.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (GetDeletableResources)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.example.com"}, "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": false, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
run 1s
    customresourcedefinition.apiextensions.k8s.io/lamps.example.com created

kubectl create quota few --hard=count/podtemplates=1
run 2s
    resourcequota/few created

kubectl get quota
run 1s
    NAME   REQUEST                   LIMIT   AGE
    few    count/podtemplates: 0/1           2s
must few * count/podtemplates: 0/1 *
