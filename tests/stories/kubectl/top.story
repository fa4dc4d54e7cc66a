# rule: top asks the metrics of kubelets, so what runs on a dead node is missing.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/top/top_pod.go, top_node.go; kubernetes-sigs/metrics-server/pkg/api
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=63 app=none
run 10s
kubectl top pods
run 2s
    No resources found in default namespace.
must No resources found in default namespace.

kubectl create deployment web --image=nginx --replicas=2
run 20s
    deployment.apps/web created

kubectl top pods
run 2s
    NAME                   CPU(cores)   MEMORY(bytes)
    web-6dc5cd68db-97dwv   1m           8Mi
    web-6dc5cd68db-ddl8z   1m           8Mi
must *web-*1m *

fault power_off machine=worker-2
kubectl top nodes
run 2s
    NAME       CPU(cores)   CPU(%)      MEMORY(bytes)   MEMORY(%)
    cp-1       68m          1%          1005Mi          12%
    worker-1   63m          1%          633Mi           7%
    worker-2   <unknown>    <unknown>   <unknown>       <unknown>
must *worker-1 *
must *worker-2   <unknown>*
