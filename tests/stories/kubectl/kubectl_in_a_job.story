# rule: kubectl in a script, a Job or `kubectl exec` works in the pod's namespace, with the rights of its service account. Without a token it asks localhost.
# source: client-go, tools/clientcmd/client_config.go (inClusterClientConfig)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl create namespace team
run 2s
    namespace/team created

kubectl create rolebinding edit -n team --clusterrole=edit --serviceaccount=team:default
kubectl run box -n team --image=bitnami/kubectl --command -- sleep 1d
kubectl run tokenless --image=bitnami/kubectl --restart=Never --overrides='{"spec": {"automountServiceAccountToken": false}}' -- get pods
kubectl create job maker -n team --image=bitnami/kubectl -- sh -c 'kubectl create configmap made && kubectl get nodes || true'
run 20s
    rolebinding.rbac.authorization.k8s.io/edit created
    pod/box created
    pod/tokenless created
    job.batch/maker created

kubectl logs -n team job/maker
run 1s
    configmap/made created
    Error from server (Forbidden): nodes is forbidden: User "system:serviceaccount:team:default" cannot list resource "nodes" in API group "" at the cluster scope
must *forbidden*system:serviceaccount:team:default*

kubectl exec -n team box -- kubectl get configmap made -o name
run 3s
    configmap/made
must configmap/made

kubectl logs tokenless
run 1s
    The connection to the server localhost:8080 was refused - did you specify the right host or port?
must *localhost:8080 was refused*
