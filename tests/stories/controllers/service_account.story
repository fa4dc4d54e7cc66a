# rule: Every new namespace gets the ServiceAccount default and the certificate of the cluster.
# source: kubernetes/pkg/controller/serviceaccount/serviceaccounts_controller.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create namespace lab
run 1s
    namespace/lab created
    Namespace lab needs the ServiceAccount default
    Namespace lab needs the cluster's certificate

kubectl get serviceaccounts,configmaps -n lab
run 1s
    NAME                     AGE
    serviceaccount/default   1s
    NAME                         DATA   AGE
    configmap/kube-root-ca.crt   1      1s
must *serviceaccount/default *
must not *SECRETS*
must *configmap/kube-root-ca.crt *

kubectl delete serviceaccount default job-controller -n kube-system --wait=false
run 1s
    Namespace kube-system needs the ServiceAccount default
    serviceaccount "default" deleted from kube-system namespace
    serviceaccount "job-controller" deleted from kube-system namespace
    Namespace kube-system needs the ServiceAccount job-controller
must Namespace kube-system needs the ServiceAccount default
must Namespace kube-system needs the ServiceAccount job-controller
