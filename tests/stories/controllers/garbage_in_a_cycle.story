# rule: Foreground deletion ends even if two objects own each other. A reference may name any version of its owner's kind.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem)
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "hen"}}
run 1s
    configmap/hen created

shell "owner=$(kubectl get configmap hen -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: egg, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: hen, uid: $owner, blockOwnerDeletion: true}]}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 2}}\nEOF"
run 1s
    horizontalpodautoscaler.autoscaling/egg created

shell "owner=$(kubectl get horizontalpodautoscaler egg -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: v1, kind: ConfigMap, metadata: {name: hen, ownerReferences: [{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, name: egg, uid: $owner, blockOwnerDeletion: true}]}}\nEOF"
run 1s
    configmap/hen configured

kubectl delete hpa egg --cascade=foreground
run 2s
    default/egg waits until its dependents are deleted: 1 object
    All dependents of default/egg are gone, so it can be deleted
    horizontalpodautoscaler.autoscaling "egg" deleted from default namespace

kubectl get hpa/egg configmap/hen
run 1s
    Error from server (NotFound): horizontalpodautoscalers.autoscaling "egg" not found
    Error from server (NotFound): configmaps "hen" not found
must 2 times *not found
