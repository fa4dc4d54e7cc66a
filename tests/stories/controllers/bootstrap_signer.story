# rule: The ConfigMap cluster-info has a signature for each bootstrap token, with which a new machine checks it.
# source: kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
shell "ssh cp-1 kubeadm token create abcdef.0123456789abcdef"
run 2s
    abcdef.0123456789abcdef

shell "kubectl get configmap cluster-info -n kube-public -o yaml | grep jws"
run 1s
      jws-kubeconfig-abcdef: eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..C5zblgj-IcwA4rTOz034LVGkvpPcDfd4RervbdESyQc
must *jws-kubeconfig-abcdef: *

shell "ssh cp-1 kubeadm token delete abcdef"
run 2s
    bootstrap token "abcdef" deleted

shell "kubectl get configmap cluster-info -n kube-public -o yaml | grep -c jws"
run 1s
    0
must 0
