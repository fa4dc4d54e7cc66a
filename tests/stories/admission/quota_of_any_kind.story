# rule: A quota counts and limits the objects of any namespaced kind, also of a custom one.
# source: kubernetes.io/docs/concepts/policy/resource-quotas (Object count quota)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "lamps.example.com"}, "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "lamps", "kind": "Lamp"}, "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
run 1s
    customresourcedefinition.apiextensions.k8s.io/lamps.example.com created

kubectl create quota few --hard=count/lamps.example.com=1,count/serviceaccounts=5,count/leases.coordination.k8s.io=1,count/namespaces=1
run 1s
    resourcequota/few created

kubectl apply -f - {"apiVersion": "example.com/v1", "kind": "Lamp", "metadata": {"name": "desk"}}
run 1s
    lamp.example.com/desk created

kubectl apply -f - {"apiVersion": "example.com/v1", "kind": "Lamp", "metadata": {"name": "floor"}}
run 1s
    Error from server (Forbidden): error when creating "STDIN": lamps.example.com "floor" is forbidden: exceeded quota: few, requested: count/lamps.example.com=1, used: count/lamps.example.com=1, limited: count/lamps.example.com=1
must *exceeded quota: few, requested: count/lamps.example.com=1*

kubectl get quota
run 1s
    NAME   REQUEST                                                                                                                  LIMIT   AGE
    few    count/lamps.example.com: 1/1, count/leases.coordination.k8s.io: 0/1, count/namespaces: 0/1, count/serviceaccounts: 1/5           3s
must few *count/lamps.example.com: 1/1*count/serviceaccounts: 1/5*

kubectl create quota typo --hard=limit.cpu=1
run 1s
    error: failed to create quota: ResourceQuota "typo" is invalid: [spec.hard[limit.cpu]: Invalid value: "limit.cpu": must be a standard resource type or fully qualified, spec.hard[limit.cpu]: Invalid value: "limit.cpu": must be a standard resource for quota]
must *must be a standard resource for quota*
