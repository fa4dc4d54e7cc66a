# rule: Without an API server, the logs on the machines still show what is wrong. The kubelet repeats the error of a manifest.
# source: kubernetes.io, "System Logs", "Debugging Kubernetes nodes with crictl"; pkg/kubelet/config/file.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "kubectl logs -n kube-system kube-scheduler-cp-1 --tail=1 | cut -d] -f2"
run 1s
must *successfully acquired lease kube-system/kube-scheduler

shell "ssh cp-1 sed -i s/^kind:/kind/ /etc/kubernetes/manifests/kube-apiserver.yaml"
run 90s
shell "ssh worker-1 journalctl -u kubelet | grep ensure | tail -n 1 | cut -d] -f3"
run 1s
must *Failed to ensure lease exists, will retry*

shell "ssh cp-1 'crictl logs $(crictl ps -q --name kube-scheduler)' | grep renew | cut -d] -f2"
run 1s
must *failed to renew lease kube-system/kube-scheduler*

shell "ssh cp-1 journalctl -u kubelet --since=-30s | grep manifest | tail -n 1 | cut -d] -f3"
run 1s
must *Could not process manifest file*kube-apiserver.yaml*
