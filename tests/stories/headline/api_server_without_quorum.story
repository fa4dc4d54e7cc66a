# rule: Without a quorum, /livez of the API server fails, so the kubelet ends its container after eight probes.
# source: kubernetes/kubeadm#2188; 1.34.3 answers 500, and kubeadm probes /livez every 10 s
# shows: TerminalPrinted

cluster control_planes=3 workers=2 zones=1 seed=7 app=none
run 40s
fault power_off machine=cp-2
fault power_off machine=cp-3
run 5m
shell "ssh cp-1 crictl ps -a --name kube-apiserver"
    CONTAINER           IMAGE               CREATED              STATE               NAME                ATTEMPT             POD ID              POD                   NAMESPACE
    0bfdaea41ff34       ee3d26ea535ee       About a minute ago   Exited              kube-apiserver      3                   29b2ffbaf411f       kube-apiserver-cp-1   kube-system
    d6b66030910f9       ee3d26ea535ee       2 minutes ago        Exited              kube-apiserver      2                   29b2ffbaf411f       kube-apiserver-cp-1   kube-system

run 2s
must *Exited*kube-apiserver*
