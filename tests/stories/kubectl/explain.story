# rule: explain describes the fields of a kind as the API server publishes them.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/explain/explain.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=68 app=none
run 10s
kubectl explain deployment.spec.strategy.type
run 1s
    GROUP:      apps
    KIND:       Deployment
    VERSION:    v1
    FIELD: type <string>
    ENUM:
        Recreate
        RollingUpdate
    DESCRIPTION:
        Type of deployment. Can be "Recreate" or "RollingUpdate". Default is
        RollingUpdate.
        Possible enum values:
         - `"Recreate"` Kill all existing pods before creating new ones.
         - `"RollingUpdate"` Replace the old ReplicaSets by new one using rolling
        update i.e gradually scale down the old ReplicaSets and scale up the new
        one.
must FIELD: type <string>

kubectl explain pod.spec.color
run 1s
    KIND:       Pod
    VERSION:    v1
    error: field "color" does not exist
must error: field "color" does not exist
