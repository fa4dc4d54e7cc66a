# rule: When a quota refuses pods, the ReplicaSet and its Deployment report the reason, and still count the running pods.
# source: kubernetes/pkg/controller/replicaset/replica_set_utils.go (calculateStatus), pkg/controller/deployment/util/deployment_util.go
# shows: PlanRefused

cluster control_planes=1 workers=1 zones=1 seed=4 app=none
run 10s
    A step of the node-lifecycle controller for worker-1 was refused (Conflict); it will be retried

kubectl apply -f - {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "small"}, "spec": {"hard": {"pods": "1"}}}
kubectl create deployment front --image=nginx --replicas=2
run 5s
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (Forbidden); it will be retried
must The API server stored deployment default/front: 1 of 2 ready, rev *

kubectl describe deployment front
run 1s
must *ReplicaFailure*True*FailedCreate*

kubectl delete resourcequota small
run 60s
must The API server stored deployment default/front: 2 of 2 ready, rev *

kubectl describe deployment front
run 1s
must not *ReplicaFailure*
