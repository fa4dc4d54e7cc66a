# rule: The load balancer sends new connections to a dead API server until two health checks have failed. Each of them waits for 5 s and goes to another server.
# source: kubernetes/kubeadm, docs/ha-considerations.md (haproxy: timeout connect 5s, option redispatch)
# shows: BackendSilent BackendDown

cluster control_planes=3 workers=1 zones=1 seed=61 app=none
run 20s
fault power_off machine=cp-2
run 1s
kubectl get nodes
run 1s
kubectl get pods
run 1s
kubectl get services
run 28s
    The load balancer sent workstation/kubectl to the API server on cp-2, which does not answer
    The load balancer gave up on the API server on cp-2 after 5 s: it tries another
    The load balancer no longer uses the API server on cp-2: no answer to the health check
must The load balancer gave up on the API server on cp-2 after 5 s: it tries another
must The load balancer no longer uses the API server on cp-2*

kubectl get nodes
kubectl get nodes
kubectl get nodes
run 10s
must not The load balancer sent *
