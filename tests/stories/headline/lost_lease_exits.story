# rule: A controller manager that loses its lease exits, and the kubelet restarts it.
# source: kubernetes/kubernetes#65966 and #129613; 1.34.3 exits with code 1
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 40s
shell "ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/"
    ssh printed nothing

run 90s
shell "ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/"
    ssh printed nothing

run 2m
kubectl get pod kube-controller-manager-cp-1 -n kube-system -o jsonpath='restarts={.status.containerStatuses[0].restartCount}'
run 2s
    restarts=1
must restarts=[1-9]*
