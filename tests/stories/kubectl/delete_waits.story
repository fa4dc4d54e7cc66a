# rule: kubectl delete waits until the object is gone; Ctrl-C ends the waiting, not the deletion.
# source: k8s.io/kubectl/pkg/cmd/delete/delete.go (DeleteResult)
# shows: TerminalPrinted TerminalWrote

cluster control_planes=1 workers=1 zones=1 seed=63 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "held", "finalizers": ["example.com/hold"]}}
run 1s
    configmap/held created

kubectl delete configmap held
run 60s
    configmap "held" deleted from default namespace

interrupt "kubectl delete configmap held"
    configmap "held" deleted from default namespace
    ^C

run 1s
must ^C

shell "kubectl delete configmap held; echo gone"
run 5s
    configmap "held" deleted from default namespace

kubectl patch configmap held -p '{"metadata": {"finalizers": null}}'
run 1s
    configmap/held patched
    configmap "held" deleted from default namespace
    gone
must gone
