# rule: One lost etcd member of three harms no worker for long. The API server beside it fails /livez and is ended, so its clients move to another one.
# source: the probes of kubeadm 1.34.3; /livez of that API server answers 500 without etcd
# shows: TerminalPrinted

cluster control_planes=3 workers=2 zones=1 seed=7 app=none
run 40s
shell "ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root/"
    ssh printed nothing

run 7m
kubectl get nodes
run 8s
    NAME       STATUS     ROLES           AGE     VERSION
    cp-1       NotReady   control-plane   7m40s   v1.37.0
    cp-2       Ready      control-plane   7m40s   v1.37.0
    cp-3       Ready      control-plane   7m40s   v1.37.0
    worker-1   Ready      <none>          7m40s   v1.37.0
    worker-2   Ready      <none>          7m40s   v1.37.0
must worker-1 * Ready *
must worker-2 * Ready *
must cp-2 * Ready *
must cp-3 * Ready *
