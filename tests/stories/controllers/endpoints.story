# rule: The Endpoints of a Service list its pods, without those that are terminating. They come back after a deletion.
# source: pkg/controller/endpoint/endpoints_controller.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl run web --image=nginx --port=80 --expose --overrides='{"spec":{"containers":[{"name":"web","image":"nginx","lifecycle":{"preStop":{"sleep":{"seconds":20}}}}]}}'
run 10s
    service/web created
    pod/web created

kubectl delete endpoints web
run 2s
    Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
    endpoints "web" deleted from default namespace

kubectl get endpoints web
run 1s
    Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
    NAME   ENDPOINTS       AGE
    web    10.244.1.2:80   2s
must *10.244.1.2:80*

kubectl delete pod web --wait=false
run 2s
    pod "web" deleted from default namespace

kubectl get endpoints web
run 1s
    Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
    NAME   ENDPOINTS   AGE
    web    <none>      5s
must *web*<none>*
