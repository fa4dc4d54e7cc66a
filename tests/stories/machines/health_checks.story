# rule: A health endpoint can leave out a check, or answer for one. /version needs no etcd, and a request that its client gave up never reaches etcd.
# source: kubernetes.io, "Kubernetes API health endpoints"; measured with 1.34.3: /version works without etcd
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl create configmap keep
run 1s
    configmap/keep created

kubectl get --raw /readyz/etcd
run 1s
    ok
must ok

fault kill_process machine=cp-1 process=etcd
run 2s
kubectl get --raw '/livez?verbose&exclude=etcd'
run 1s
    [+]ping ok
    [+]log ok
    [+]etcd excluded: ok
    livez check passed
must *etcd excluded: ok*

kubectl version
run 1s
    Client Version: v1.37.0
    Kustomize Version: v5.8.1
    Server Version: v1.37.0
must Server Version: *

kubectl delete configmap keep --request-timeout=2s
run 5s
    Unable to connect to the server: net/http: request canceled (Client.Timeout exceeded while awaiting headers)

heal kill_process machine=cp-1 process=etcd
run 5s
kubectl get configmap keep -o name
run 1s
    configmap/keep
must configmap/keep
