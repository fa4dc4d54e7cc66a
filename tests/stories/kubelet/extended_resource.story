# rule: The kubelet makes an extended resource allocatable that was added to the capacity of its node.
# source: kubernetes/pkg/kubelet/nodestatus/setters.go (MachineInfo)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx", "resources": {"limits": {"example.com/dongle": 1}}}]}}
run 1s
    pod/web created

kubectl patch node worker-1 --subresource=status -p '{"status": {"capacity": {"example.com/dongle": "4"}}}'
run 25s
    node/worker-1 patched

kubectl get pods
run 1s
    NAME   READY   STATUS    RESTARTS   AGE
    web    1/1     Running   0          26s
must web * Running *
