# rule: A pod that fits on no node preempts pods of lower priority, and no more of them than necessary.
# source: kubernetes/pkg/scheduler/framework/preemption/preemption.go
# shows: PodsPreempted PodScheduledTo TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=18 app=none
run 10s
kubectl apply -f - {"apiVersion":"scheduling.k8s.io/v1","kind":"PriorityClass","metadata":{"name":"urgent"},"value":1000}
kubectl apply -f - {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"batch"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"batch"}},"template":{"metadata":{"labels":{"app":"batch"}},"spec":{"containers":[{"name":"pause","image":"pause","resources":{"requests":{"cpu":"1500m"}}}]}}}}
run 5s
    priorityclass.scheduling.k8s.io/urgent created
    deployment.apps/batch created
    The scheduler chose worker-1 for default/batch-5b9d8df7cc-9tfcv: no other node fits
    The scheduler chose worker-1 for default/batch-5b9d8df7cc-s67km: no other node fits

kubectl apply -f - {"apiVersion":"v1","kind":"Pod","metadata":{"name":"shop"},"spec":{"priorityClassName":"urgent","containers":[{"name":"pause","image":"pause","resources":{"requests":{"cpu":"2"}}}]}}
run 10s
    pod/shop created
    The scheduler makes room for default/shop on worker-1: it deletes default/batch-5b9d8df7cc-s67km
    The scheduler chose worker-1 for default/shop: no other node fits
must 1 times The scheduler makes room for default/shop on worker-1: it deletes default/batch-*
must The scheduler chose worker-1 for default/shop: *

kubectl get events
run 1s
    LAST SEEN   TYPE      REASON              OBJECT                        MESSAGE
    10s         Warning   FailedScheduling    pod/batch-5b9d8df7cc-6fjlf    0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s). preemption: 0/2 nodes are available: 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.
    15s         Normal    Scheduled           pod/batch-5b9d8df7cc-9tfcv    Successfully assigned default/batch-5b9d8df7cc-9tfcv to worker-1
    15s         Normal    Pulling             pod/batch-5b9d8df7cc-9tfcv    Pulling image "pause"
    15s         Normal    Pulled              pod/batch-5b9d8df7cc-9tfcv    Successfully pulled image "pause" in 127ms (127ms including waiting). Image size: 320000 bytes.
    15s         Normal    Created             pod/batch-5b9d8df7cc-9tfcv    Container created
    15s         Normal    Started             pod/batch-5b9d8df7cc-9tfcv    Container started
    15s         Normal    Scheduled           pod/batch-5b9d8df7cc-s67km    Successfully assigned default/batch-5b9d8df7cc-s67km to worker-1
    15s         Normal    Pulling             pod/batch-5b9d8df7cc-s67km    Pulling image "pause"
    15s         Normal    Pulled              pod/batch-5b9d8df7cc-s67km    Successfully pulled image "pause" in 245ms (245ms including waiting). Image size: 320000 bytes.
    15s         Normal    Created             pod/batch-5b9d8df7cc-s67km    Container created
    15s         Normal    Started             pod/batch-5b9d8df7cc-s67km    Container started
    10s         Normal    Preempted           pod/batch-5b9d8df7cc-s67km    Preempted by pod 8a105f28-737c-469f-827b-509b33ee4797 on node worker-1
    10s         Normal    Killing             pod/batch-5b9d8df7cc-s67km    Stopping container pause
    15s         Normal    SuccessfulCreate    replicaset/batch-5b9d8df7cc   Created pod: batch-5b9d8df7cc-9tfcv
    15s         Normal    SuccessfulCreate    replicaset/batch-5b9d8df7cc   Created pod: batch-5b9d8df7cc-s67km
    10s         Normal    SuccessfulCreate    replicaset/batch-5b9d8df7cc   Created pod: batch-5b9d8df7cc-6fjlf
    15s         Normal    ScalingReplicaSet   deployment/batch              Scaled up replica set batch-5b9d8df7cc from 0 to 2
    25s         Normal    RegisteredNode      node/cp-1                     Node cp-1 event: Registered Node cp-1 in Controller
    10s         Warning   FailedScheduling    pod/shop                      0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s).
    10s         Normal    Scheduled           pod/shop                      Successfully assigned default/shop to worker-1
    10s         Normal    Pulling             pod/shop                      Pulling image "pause"
    10s         Normal    Pulled              pod/shop                      Successfully pulled image "pause" in 120ms (120ms including waiting). Image size: 320000 bytes.
    10s         Normal    Created             pod/shop                      Container created
    10s         Normal    Started             pod/shop                      Container started
    25s         Normal    RegisteredNode      node/worker-1                 Node worker-1 event: Registered Node worker-1 in Controller
must *Preempted by pod * on node worker-1*
must *0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s). preemption: 0/2 nodes are available: 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.*
