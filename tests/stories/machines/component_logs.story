# rule: Without an API server, the logs on the machines still show what is wrong. The kubelet repeats the error of a manifest.
# source: kubernetes.io, "System Logs", "Debugging Kubernetes nodes with crictl"; pkg/kubelet/config/file.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "kubectl logs -n kube-system kube-scheduler-cp-1 --tail=1 | cut -d] -f2"
run 1s
     successfully acquired lease kube-system/kube-scheduler
must *successfully acquired lease kube-system/kube-scheduler

shell "ssh cp-1 sed -i s/^kind:/kind/ /etc/kubernetes/manifests/kube-apiserver.yaml"
    ssh printed nothing

run 90s
shell "ssh worker-1 journalctl -u kubelet | grep ensure | tail -n 1 | cut -d] -f3"
     "Failed to ensure lease exists, will retry" err="Get \"https://192.168.1.1:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/worker-1\": dial tcp 192.168.1.1:6443: connect: connection refused"

run 1s
must *Failed to ensure lease exists, will retry*

shell "ssh cp-1 'crictl logs $(crictl ps -q --state exited --name kube-scheduler)' | grep renew | cut -d] -f2"
     failed to renew lease kube-system/kube-scheduler: context deadline exceeded

run 1s
must *failed to renew lease kube-system/kube-scheduler*

shell "ssh cp-1 journalctl -u kubelet --since=-30s | grep manifest | tail -n 1 | cut -d] -f3"
     "Could not process manifest file" err="/etc/kubernetes/manifests/kube-apiserver.yaml: couldn't parse as pod(yaml: line 3: could not find expected ':'), please check config file" path="/etc/kubernetes/manifests/kube-apiserver.yaml"

run 1s
must *Could not process manifest file*kube-apiserver.yaml*
