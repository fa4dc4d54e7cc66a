# rule: with -v=6, kubectl logs each request that it sends to the API server; with --raw, you choose the path.
# source: kubernetes.io, "kubectl Quick Reference", "Kubectl output verbosity and debugging"
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=63 app=none
run 10s
kubectl create configmap note -v=6
run 1s
    I0101 00:00:10.003060    1001 round_trippers.go:632] "Response" verb="POST" url="https://192.168.1.1:6443/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create&fieldValidation=Strict" status="201 Created" milliseconds=3
    configmap/note created
must *verb="POST" url="https://192.168.1.1:6443/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create*status="201 Created"*

kubectl delete --raw /api/v1/namespaces/default/configmaps/note
run 1s
    {"kind":"Status","apiVersion":"v1","metadata":{},"status":"Success","details":{"name":"note","kind":"configmaps","uid":"1001afb2-5881-4e89-89f2-f30688c29b23"}}
must *"status":"Success"*
