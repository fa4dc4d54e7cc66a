# rule: etcd can return an object as it was at an earlier revision.
# source: etcd.io/docs, interacting with etcd (read past version of keys)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=31 app=none
run 10s
kubectl create configmap colour --from-literal=is=blue
run 1s
    configmap/colour created

shell "rev=$(kubectl get configmap colour -o jsonpath={.metadata.resourceVersion})"
run 1s
    rev=$(kubectl printed nothing

kubectl patch configmap colour -p '{"data":{"is":"red"}}'
run 1s
    configmap/colour patched

etcdctl get /registry/configmaps/default/colour | grep '"is"'
run 1s
        "is": "red"
must *"is": "red"*

etcdctl get /registry/configmaps/default/colour --rev=$rev | grep '"is"'
run 1s
        "is": "blue"
must *"is": "blue"*
