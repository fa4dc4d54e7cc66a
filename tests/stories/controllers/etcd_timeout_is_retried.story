# rule: A controller retries a write that timed out in etcd, even though the error has no reason field.
# source: kubernetes/pkg/controller/deployment/deployment_controller.go (handleErr)
# shows: PlanRefused

cluster control_planes=5 workers=1 zones=1 seed=1 app=none
run 30s
kubectl create deployment web --image=nginx
run 5ms
fault power_off machine={etcd-leader}
run 60s
    A step of the deployment controller for default/web was refused (Unknown); it will be retried
    A step of the replicaset controller for default/web-6dc5cd68db was refused (Unknown); it will be retried
must The API server on * refused system:kube-controller-manager to *: etcdserver: request timed out*
must A step of the deployment controller for default/web was refused (Unknown); it will be retried
must ReplicaSet default/web-* has 0 of 1 pod: its controller creates 1
