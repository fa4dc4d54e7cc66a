# rule: cluster-info, version and api-resources tell what the API server is and serves, if it can be reached.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo.go, apiresources/apiresources.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=67 app=none
run 10s
kubectl cluster-info
run 1s
    Kubernetes control plane is running at https://192.168.1.1:6443
    To further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.
must *control plane is running at https://192.168.1.1:6443*

kubectl api-resources --api-group=metrics.k8s.io
run 1s
    NAME    SHORTNAMES   APIVERSION               NAMESPACED   KIND
    nodes                metrics.k8s.io/v1beta1   false        NodeMetrics
    pods                 metrics.k8s.io/v1beta1   true         PodMetrics
must *nodes * NodeMetrics

fault switch_off process=api-server
kubectl version
run 40s
    The connection to the server 192.168.1.1:6443 was refused - did you specify the right host or port?
must The connection to the server * was refused*
