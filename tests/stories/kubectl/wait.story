# rule: wait returns as soon as an object has the condition, and fails at its time-out.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/wait/wait.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=64 app=none
run 10s
kubectl run web --image=nginx
run 500ms
    pod/web created

kubectl wait --for=condition=Ready pod/web --timeout=60s
run 10s
    pod/web condition met
must pod/web condition met

kubectl wait --for=jsonpath='{.status.phase}'=Succeeded pod/web --timeout=2s
run 5s
    error: timed out waiting for the condition on pods/web
must error: timed out waiting for the condition on pods/web

kubectl wait --for=delete pod/web
kubectl delete pod web
run 10s
    pod/web condition met
    pod "web" deleted from default namespace
must pod/web condition met
