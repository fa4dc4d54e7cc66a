# rule: --as-group impersonates groups, together with a user.
# source: kubernetes.io/docs/reference/access-authn-authz/user-impersonation
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl auth whoami --as=bob --as-group=dev --as-group=ops
run 1s
    ATTRIBUTE   VALUE
    Username    bob
    Groups      [dev ops system:authenticated]
must Groups *dev ops*

kubectl get pods --as=bob --as-group=system:masters
run 1s
    No resources found in default namespace.
must No resources found*

kubectl get pods --as-group=dev
    error: requesting uid, groups or user-extra without impersonating a user

run 1s
must error: *without impersonating a user
