# rule: Replicas with anti-affinity to each other run on different nodes, and a surplus one stays pending. A pod with affinity runs on the node of a matching pod.
# source: kubernetes/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
# shows: PodScheduledTo PodUnschedulable

cluster control_planes=1 workers=2 zones=1 seed=18 app=none
run 10s
kubectl apply -f - {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"cache"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"cache"}},"template":{"metadata":{"labels":{"app":"cache"}},"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"cache"}}}]}},"containers":[{"name":"pause","image":"pause"}]}}}}
run 5s
    The scheduler chose worker-2 for default/cache-dd6467498-pdvgg: it has the highest score of 2 nodes that fit
    The scheduler chose worker-1 for default/cache-dd6467498-skczj: no other node fits
    The scheduler found no node for default/cache-dd6467498-8rqsc: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules.
    The scheduler found no node for default/cache-dd6467498-8rqsc: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules.
must 1 times The scheduler chose worker-1 for default/cache-*
must 1 times The scheduler chose worker-2 for default/cache-*
must The scheduler found no node for default/cache-*: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules.*

kubectl apply -f - {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web"},"spec":{"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"db"}}}]}},"containers":[{"name":"pause","image":"pause"}]}}
run 3s
    The scheduler found no node for default/web: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod affinity rules.
must The scheduler found no node for default/web: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod affinity rules.*

kubectl apply -f - {"apiVersion":"v1","kind":"Pod","metadata":{"name":"db","labels":{"app":"db"}},"spec":{"nodeName":"worker-2","containers":[{"name":"pause","image":"pause"}]}}
run 5s
    The scheduler chose worker-2 for default/web: no other node fits
must The scheduler chose worker-2 for default/web: *
