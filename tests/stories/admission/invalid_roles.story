# rule: A rule needs API groups, a ServiceAccount in a ClusterRoleBinding needs a namespace, and a binding keeps its role.
# source: kubernetes/pkg/apis/rbac/validation/validation.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "reader"}, "rules": [{"verbs": ["get"], "resources": ["pods"]}]}
run 1s
    The Role "reader" is invalid: rules[0].apiGroups: Required value: resource rules must supply at least one api group
must *apiGroups: Required value*

kubectl apply -f - {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "robot"}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"}, "subjects": [{"kind": "ServiceAccount", "name": "robot"}]}
run 1s
    The ClusterRoleBinding "robot" is invalid: subjects[0].namespace: Required value
must *namespace: Required value

kubectl create rolebinding ann --clusterrole=view --user=ann
run 1s
    rolebinding.rbac.authorization.k8s.io/ann created

kubectl patch rolebinding ann -p '{"roleRef": {"name": "edit"}}'
run 1s
    The RoleBinding "ann" is invalid: roleRef: Invalid value: {"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"edit"}: cannot change roleRef
must *cannot change roleRef
