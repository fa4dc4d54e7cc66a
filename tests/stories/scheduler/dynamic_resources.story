# rule: A pod waits for its ResourceClaim, then for the DeviceClass, and then for a device.
# source: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go
# shows: PodUnschedulable

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl run trainer --image=nginx --overrides='{"spec":{"resourceClaims":[{"name":"gpu","resourceClaimName":"gpu"}]}}'
run 2s
must not *scheduler*default/trainer*

kubectl apply -f - {"apiVersion":"resource.k8s.io/v1","kind":"ResourceClaim","metadata":{"name":"gpu"},"spec":{"devices":{"requests":[{"name":"gpu","exactly":{"deviceClassName":"gpu"}}]}}}
run 2s
    The scheduler found no node for default/trainer: 0/2 nodes are available: request gpu: device class gpu does not exist.
must *device class gpu does not exist*

kubectl apply -f - {"apiVersion":"resource.k8s.io/v1","kind":"DeviceClass","metadata":{"name":"gpu"},"spec":{}}
run 2s
    The scheduler found no node for default/trainer: 0/2 nodes are available: 1 cannot allocate all claims, 1 node(s) had untolerated taint(s).
must *cannot allocate all claims*
