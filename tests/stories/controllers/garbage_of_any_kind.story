# rule: The garbage collector is not limited to workloads: a ConfigMap, a Secret or a Role can have an owner, and be one.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (GetDeletableResources, Sync)
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=33 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create serviceaccount robot
kubectl create secret generic kept
run 1s
    serviceaccount/robot created
    secret/kept created

shell "owner=$(kubectl get serviceaccount robot -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, ownerReferences: [{apiVersion: v1, kind: ServiceAccount, name: robot, uid: $owner}]}}\nEOF"
run 1s
    configmap/settings created

shell "owner=$(kubectl get secret kept -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader, ownerReferences: [{apiVersion: v1, kind: Secret, name: kept, uid: $owner}]}}\nEOF"
run 2s
    role.rbac.authorization.k8s.io/reader created

kubectl delete serviceaccount robot
run 2s
    serviceaccount "robot" deleted from default namespace
    The owner of ConfigMap default/settings is gone, so the garbage collector deletes it
must The owner of ConfigMap default/settings is gone, so the garbage collector deletes it

kubectl delete secret kept --cascade=orphan
run 2s
    default/kept is deleted and leaves what it owns: 1 object without an owner
    secret "kept" deleted from default namespace
must default/kept is deleted and leaves what it owns: 1 object without an owner

kubectl create priorityclass high --value=10
run 1s
    priorityclass.scheduling.k8s.io/high created

kubectl delete priorityclass high --cascade=foreground
run 2s
    All dependents of high are gone, so it can be deleted
    priorityclass.scheduling.k8s.io "high" deleted
must All dependents of high are gone, so it can be deleted

kubectl get configmaps,secrets,roles -o name
run 1s
    configmap/kube-root-ca.crt
    role.rbac.authorization.k8s.io/reader
must role.rbac.authorization.k8s.io/reader
