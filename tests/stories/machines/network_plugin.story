# rule: Without the configuration of a network plugin a node is not ready, and only pods with hostNetwork start. The plugin writes it when it starts.
# source: kubernetes.io, "Network Plugins"; pkg/kubelet/kubelet.go (updateRuntimeUp)
# shows: FileChanged NodeReadinessReported

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
    The kubelet of worker-1 says that the node is ready: kubelet is posting ready status

ssh worker-1 rm /etc/cni/net.d/10-kindnet.conflist
run 20s
    /etc/cni/net.d/10-kindnet.conflist on worker-1 was moved or deleted
    The kubelet of worker-1 says that the node is not ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized
must *worker-1*cni plugin not initialized

kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'
run 10s
must not *sandbox of pod default/web*

kubectl rollout restart daemonset kindnet -n kube-system
run 30s
    /etc/cni/net.d/10-kindnet.conflist on worker-1 was written
    The kubelet of worker-1 says that the node is ready: kubelet is posting ready status
must The kubelet of worker-1 says that the node is ready*
must The runtime of worker-1 started container web *
