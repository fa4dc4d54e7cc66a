# rule: A controller can do only what its role allows. A starting API server adds what the default roles and bindings lack, unless they have autoupdate=false.
# source: kubernetes/pkg/registry/rbac/rest/storage_rbac.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
kubectl delete clusterrolebinding system:controller:replicaset-controller
run 1s
    clusterrolebinding.rbac.authorization.k8s.io "system:controller:replicaset-controller" deleted

kubectl patch clusterrole system:discovery --type=merge -p '{"rules":[{"nonResourceURLs":["/mine"],"verbs":["get"]}]}'
run 1s
    clusterrole.rbac.authorization.k8s.io/system:discovery patched

kubectl annotate clusterrolebinding system:monitoring rbac.authorization.kubernetes.io/autoupdate=false --overwrite
run 1s
    clusterrolebinding.rbac.authorization.k8s.io/system:monitoring annotated

kubectl patch clusterrolebinding system:monitoring --type=merge -p '{"subjects":[]}'
run 1s
    clusterrolebinding.rbac.authorization.k8s.io/system:monitoring patched

kubectl create deployment web --image=nginx:1.27
run 5s
    deployment.apps/web created

kubectl get pods
run 1s
    No resources found in default namespace.
must No resources found*

ssh cp-1 killall kube-apiserver
run 60s
    ssh printed nothing

kubectl get pods
run 1s
    NAME                   READY   STATUS    RESTARTS   AGE
    web-5c94f75b5d-xcfbr   1/1     Running   0          56s
must *Running*

kubectl auth can-i get /api --as=ann
run 1s
    yes
must yes

kubectl auth can-i get /mine --as=ann
run 1s
    yes
must yes

kubectl auth can-i get /metrics --as=ann --as-group=system:monitoring
run 1s
    no
must no
