# rule: kubectl knows a kind that you have defined like any other: its names, its columns, its scale.
# source: kubernetes/staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_discovery_controller.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=32 app=none
run 10s
kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.home.example.com"}, "spec": {"group": "home.example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp", "shortNames": ["lp"]}, "versions": [{"name": "v1", "served": true, "storage": true, "subresources": {"scale": {"specReplicasPath": ".spec.bulbs", "statusReplicasPath": ".status.bulbs"}}, "additionalPrinterColumns": [{"name": "Colour", "type": "string", "jsonPath": ".spec.colour"}, {"name": "Bulbs", "type": "integer", "jsonPath": ".spec.bulbs"}], "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": {"type": "object", "properties": {"colour": {"type": "string"}, "bulbs": {"type": "integer", "default": 2}}}}}}}]}}
run 1s
    customresourcedefinition.apiextensions.k8s.io/lamps.home.example.com created

kubectl apply -f - {"apiVersion": "home.example.com/v1", "kind": "Lamp", "metadata": {"name": "desk"}, "spec": {"colour": "red"}}
run 1s
    lamp.home.example.com/desk created

kubectl apply -f - {"apiVersion": "home.example.com/v1", "kind": "Lamp", "metadata": {"name": "desk"}, "spec": {"colour": "blue"}}
run 1s
    lamp.home.example.com/desk configured

kubectl scale lamp desk --replicas=3
run 1s
    lamp.home.example.com/desk scaled

kubectl get lp
run 1s
    NAME   COLOUR   BULBS
    desk   blue     3
must desk   blue     3*

kubectl describe lamp desk
run 1s
    Name:         desk
    Namespace:    default
    Labels:       <none>
    Annotations:  <none>
    API Version:  home.example.com/v1
    Kind:         Lamp
    Metadata:
      Creation Timestamp:  2026-01-01T00:00:11Z
      Generation:          3
      Resource Version:    62
      UID:                 96dfabe6-6b70-4a1e-9445-659a88f5eadd
    Spec:
      Bulbs:   3
      Colour:  blue
    Events:    <none>

kubectl delete crd lamps.home.example.com
run 2s
    customresourcedefinition.apiextensions.k8s.io "lamps.home.example.com" deleted

kubectl get lamps
    error: the server doesn't have a resource type "lamps"

run 1s
must error: the server doesn't have a resource type "lamps"
