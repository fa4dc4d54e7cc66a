# rule: The controller manager gives each node its own range of pod addresses. The kubelet registers without one.
# source: kubernetes/pkg/controller/nodeipam/ipam/range_allocator.go (AllocateOrOccupyCIDR)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1
must node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24

kubectl apply -f - {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "one"}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "two"}}]}
run 2s
    node one has no range of pod addresses, so it gets 10.244.250.0/24
    node two has no range of pod addresses, so it gets 10.244.249.0/24

kubectl get nodes one two -o jsonpath={.items[*].spec.podCIDR}
run 1s
must 10.244.250.0/24 10.244.249.0/24
