# rule: With one control plane machine and no API server, the connection is refused.
# source: kubernetes/kubernetes#58988 and #66748
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 40s
shell "ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/"
    ssh printed nothing

run 60s
shell "ssh cp-1 kubectl get nodes"
run 10s
    The connection to the server 192.168.1.1:6443 was refused - did you specify the right host or port?
must The connection to the server *:6443 was refused*
