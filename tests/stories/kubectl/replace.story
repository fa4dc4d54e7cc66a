# rule: replace writes the whole object; a field that is missing in the manifest is removed.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/replace/replace.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=59 app=none
run 10s
kubectl create configmap colours --from-literal=sky=blue --from-literal=sea=green
run 1s
    configmap/colours created

kubectl get configmap colours -o yaml | sed s/blue/grey/ | grep -v green | kubectl replace -f -
run 1s
    configmap/colours replaced
must configmap/colours replaced

kubectl get configmap colours -o jsonpath='{.data}'
run 1s
    {"sky":"grey"}
must {"sky":"grey"}

kubectl create configmap none --from-literal=a=b --dry-run=client -o yaml | kubectl replace -f -
run 1s
    Error from server (NotFound): error when replacing "STDIN": configmaps "none" not found
must Error from server (NotFound): *
