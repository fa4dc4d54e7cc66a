# rule: A labelled ClusterRole extends view, and through it edit and admin.
# source: kubernetes/pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create clusterrole templates --verb=list --resource=podtemplates
run 1s
    clusterrole.rbac.authorization.k8s.io/templates created

kubectl create rolebinding ann --clusterrole=admin --user=ann
run 1s
    rolebinding.rbac.authorization.k8s.io/ann created

kubectl auth can-i list podtemplates --as=ann
run 1s
    no
must no

kubectl label clusterrole templates rbac.authorization.k8s.io/aggregate-to-view=true
run 1s
    clusterrole.rbac.authorization.k8s.io/templates labeled
    The ClusterRoles that view selects have other rules than it has
    The ClusterRoles that edit selects have other rules than it has
    The ClusterRoles that admin selects have other rules than it has
must *that admin selects have other rules*

kubectl auth can-i list podtemplates --as=ann
run 1s
    yes
must yes

kubectl delete clusterrole templates
run 1s
    clusterrole.rbac.authorization.k8s.io "templates" deleted
    The ClusterRoles that view selects have other rules than it has
    The ClusterRoles that edit selects have other rules than it has
    The ClusterRoles that admin selects have other rules than it has

kubectl auth can-i list podtemplates --as=ann
run 1s
    no
must no
