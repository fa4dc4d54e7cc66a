# rule: Foreground deletion ends even if two objects own each other. A reference may name any version of its owner's kind.
# source: kubernetes/pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem)
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create configmap hen
run 1s
    configmap/hen created

kubectl get configmap hen -n default -o jsonpath={.metadata.uid}
run 1s
    6f118090-25d9-41d0-b0ce-585d5b5a760e

kubectl apply -f - {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "egg", "ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "hen", "uid": "6f118090-25d9-41d0-b0ce-585d5b5a760e", "blockOwnerDeletion": true}]}, "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 2}}
run 1s
    horizontalpodautoscaler.autoscaling/egg created

kubectl get hpa egg -n default -o jsonpath={.metadata.uid}
run 1s
    4a11446c-2ce8-45ec-98ea-374d4ac64a4b

kubectl patch configmap hen -p '{"metadata": {"ownerReferences": [{"apiVersion": "autoscaling/v1", "kind": "HorizontalPodAutoscaler", "name": "egg", "uid": "4a11446c-2ce8-45ec-98ea-374d4ac64a4b", "blockOwnerDeletion": true}]}}'
run 1s
    configmap/hen patched

kubectl delete hpa egg --cascade=foreground
run 2s
    horizontalpodautoscaler.autoscaling "egg" deleted from default namespace
    default/egg waits until its dependents are deleted: 1 object
    All dependents of default/egg are gone, so it can be deleted

kubectl get hpa/egg configmap/hen
run 1s
    Error from server (NotFound): horizontalpodautoscalers.autoscaling "egg" not found
    Error from server (NotFound): configmaps "hen" not found
must 2 times *not found
