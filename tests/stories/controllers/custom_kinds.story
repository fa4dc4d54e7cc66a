# rule: Custom resources behave like built-in ones: they can own other objects, and are deleted with their namespace.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (Sync); namespaced_resources_deleter.go (deleteAllContent)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=31 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

api 1 POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions application/json {"metadata": {"name": "lamps.home.example.com"}, "spec": {"group": "home.example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
api 2 POST /api/v1/namespaces application/json {"metadata": {"name": "room"}}
run 2s
    Namespace room needs the ServiceAccount default
    Namespace room needs the cluster's certificate

api 3 POST /apis/home.example.com/v1/namespaces/room/lamps application/json {"metadata": {"name": "desk"}}
api 4 POST /api/v1/namespaces/default/pods application/json {"metadata": {"name": "bulb", "ownerReferences": [{"apiVersion": "home.example.com/v1", "kind": "Lamp", "name": "gone", "uid": "1"}]}, "spec": {"containers": [{"name": "a", "image": "pause"}]}}
run 10s
    The owner of Pod default/bulb is gone, so the garbage collector deletes it
must The owner of Pod default/bulb is gone, so the garbage collector deletes it

kubectl delete namespace room
run 20s
    Namespace room is being deleted: everything in it goes
must The API server removed * room/desk*
must The API server removed namespace room*
