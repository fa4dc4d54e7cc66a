# rule: A bootstrap token is deleted when it expires.
# source: kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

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
