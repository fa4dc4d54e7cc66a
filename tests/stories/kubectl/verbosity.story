# rule: with -v=6, kubectl logs each request that it sends to the API server; with --raw, you choose the path.
# source: kubernetes.io, "kubectl Quick Reference", "Kubectl output verbosity and debugging"
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=63 app=none
run 10s
kubectl create configmap note -v=6
run 1s
must *verb="POST" url="https://load-balancer:6443/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create*status="201 Created"*

kubectl delete --raw /api/v1/namespaces/default/configmaps/note
run 1s
must *"status":"Success"*
