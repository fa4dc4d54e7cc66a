# rule: The Endpoints of a Service list its pods, without those that are terminating. They come back after a deletion.
# source: pkg/controller/endpoint/endpoints_controller.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl run web --image=nginx --port=80 --expose --overrides='{"spec":{"containers":[{"name":"web","image":"nginx","lifecycle":{"preStop":{"sleep":{"seconds":20}}}}]}}'
run 10s
kubectl delete endpoints web
run 2s
kubectl get endpoints web
run 1s
must *10.244.1.2:80*

kubectl delete pod web --wait=false
run 2s
kubectl get endpoints web
run 1s
must *web*<none>*
