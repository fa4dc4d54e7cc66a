# rule: When a webhook that does not answer keeps pods from being created, the status still counts the pods that exist.
# source: kubernetes/pkg/controller/replicaset/replica_set.go (syncReplicaSet)
# shows: PlanRefused

cluster control_planes=1 workers=1 zones=1 seed=4 app=none
run 10s
    A step of the node-lifecycle controller for worker-1 was refused (Conflict); it will be retried

kubectl create deployment front --image=nginx --replicas=2
run 15s
kubectl apply -f - {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "pod-policy"}, "webhooks": [{"name": "pods.policy.example", "clientConfig": {"service": {"name": "policy", "namespace": "default"}}, "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}], "sideEffects": "None", "admissionReviewVersions": ["v1"]}]}
run 1s
kubectl delete pods --all --wait=false
run 5s
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried

kubectl describe replicasets
run 1s
    A step of the replicaset controller for default/front-7ddf9d546f was refused (InternalError); it will be retried
must *Replicas: *0 current / 2 desired*
must *ReplicaFailure*True*FailedCreate*
