# rule: Each pod gets its own ResourceClaim from a template, as soon as the template exists. The claim is deleted with the pod.
# source: pkg/controller/resourceclaim/controller.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl run trainer --image=nginx --overrides='{"spec":{"resourceClaims":[{"name":"gpu","resourceClaimTemplateName":"gpu"}]}}'
run 2s
    pod/trainer created
must not *needs a claim*

kubectl apply -f - {"apiVersion":"resource.k8s.io/v1","kind":"ResourceClaimTemplate","metadata":{"name":"gpu"},"spec":{"spec":{"devices":{"requests":[{"name":"gpu","exactly":{"deviceClassName":"gpu"}}]}}}}
run 2s
    resourceclaimtemplate.resource.k8s.io/gpu created
    Pod default/trainer needs a claim for its devices gpu
    Pod default/trainer learns the names of its claims for devices
must *Pod default/trainer needs a claim for its devices gpu*

kubectl delete pod trainer
run 2s
    pod "trainer" deleted from default namespace
    The owner of ResourceClaim default/trainer-gpu-pbbj5 is gone, so the garbage collector deletes it

kubectl get resourceclaims
run 1s
    No resources found in default namespace.
must *No resources found*
