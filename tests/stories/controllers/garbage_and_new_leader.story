# rule: A new leader finishes the deletions that began without one, for owners and dependents of every kind.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (Run, Sync)
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.example.com"}, "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
run 1s
    customresourcedefinition.apiextensions.k8s.io/lamps.example.com created

kubectl apply -f - {"apiVersion": "example.com/v1", "kind": "Lamp", "metadata": {"name": "desk"}}
run 1s
    lamp.example.com/desk created

shell "owner=$(kubectl get lamp desk -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: v1, kind: Service, metadata: {name: light, ownerReferences: [{apiVersion: example.com/v1, kind: Lamp, name: desk, uid: $owner}]}, spec: {ports: [{port: 80}]}}\nEOF"
run 1s
    service/light created

kubectl create deployment web --image=nginx --replicas=0
run 1s
    deployment.apps/web created
    Deployment default/web has no ReplicaSet of its template: its controller creates web-6dc5cd68db with 0 replicas

shell "owner=$(kubectl get deployment web -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: $owner}]}}\nEOF"
run 1s
    configmap/kept created

fault kill_process machine=cp-1 process=controller-manager
run 1s
kubectl delete lamp desk
run 1s
    lamp.example.com "desk" deleted from default namespace

kubectl delete deployment web --cascade=orphan
run 1s
heal kill_process machine=cp-1 process=controller-manager
run 30s
    The owner of Service default/light is gone, so the garbage collector deletes it
    default/web is deleted and leaves what it owns: 2 objects without an owner
    deployment.apps "web" deleted from default namespace
must The owner of Service default/light is gone, so the garbage collector deletes it
must default/web is deleted and leaves what it owns: 2 objects without an owner
must not The owner of ConfigMap default/kept is gone*
