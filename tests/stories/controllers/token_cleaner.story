# rule: A bootstrap token is deleted when it expires.
# source: kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    The node controller takes not-ready:NoSchedule off worker-1
    DaemonSet kube-system/kindnet has a new template, which its controller keeps as kindnet-65b749d65d
    DaemonSet kube-system/kube-proxy has a new template, which its controller keeps as kube-proxy-5cff458d9
    Service kube-system/kube-dns now has 0 ready of 0 endpoints
    Service kube-system/kube-dns now has 0 ready of 1 endpoints
    Service kube-system/kube-dns now has 0 ready of 2 endpoints
    Service kube-system/kube-dns now has 1 ready of 2 endpoints
    Service kube-system/kube-dns now has 2 ready of 2 endpoints

shell "ssh cp-1 kubeadm token create abcdef.0123456789abcdef --ttl 1m"
run 58s
    abcdef.0123456789abcdef
    The ConfigMap cluster-info needs one signature for each bootstrap token
must not *has expired

run 3s
    The bootstrap token in Secret kube-system/bootstrap-token-abcdef has expired
    The ConfigMap cluster-info needs one signature for each bootstrap token
must *bootstrap-token-abcdef has expired

kubectl get secrets -n kube-system
run 1s
    No resources found in kube-system namespace.
must No resources found*
