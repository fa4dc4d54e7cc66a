# rule: The Service kubernetes lists the API servers that work. One that has stopped is removed within half a minute.
# source: kubernetes/pkg/controlplane/reconcilers/lease.go
# shows: TerminalPrinted

cluster control_planes=3 workers=1 zones=1 seed=27 app=none
run 10s
fault power_off machine=cp-2
run 40s
kubectl get endpointslice kubernetes
run 1s
    NAME         ADDRESSTYPE   PORTS   ENDPOINTS                 AGE
    kubernetes   IPv4          6443    192.168.1.1,192.168.1.3   50s
must *192.168.1.1,192.168.1.3 *

heal power_off machine=cp-2
run 40s
kubectl get endpointslice kubernetes
run 1s
    NAME         ADDRESSTYPE   PORTS   ENDPOINTS                             AGE
    kubernetes   IPv4          6443    192.168.1.1,192.168.1.2,192.168.1.3   91s
must *192.168.1.1,192.168.1.2,192.168.1.3 *
