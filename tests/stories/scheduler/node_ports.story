# rule: Two pods with the same host port never run on the same node.
# source: kubernetes/pkg/scheduler/framework/plugins/nodeports
# shows: PodScheduledTo PodUnschedulable

cluster control_planes=1 workers=1 zones=1 seed=18 app=none
run 10s
kubectl apply -f - {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"edge"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"edge"}},"template":{"metadata":{"labels":{"app":"edge"}},"spec":{"containers":[{"name":"pause","image":"pause","ports":[{"containerPort":80,"hostPort":80}]}]}}}}
run 5s
    The scheduler chose worker-1 for default/edge-8669ff8ff-69kgb: no other node fits
    The scheduler found no node for default/edge-8669ff8ff-gj84q: 0/2 nodes are available: 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) had untolerated taint(s).
must 1 times The scheduler chose worker-1 for default/edge-*
must The scheduler found no node for default/edge-*: 0/2 nodes are available: 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) had untolerated taint(s).*
