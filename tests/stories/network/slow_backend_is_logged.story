# rule: the programs of the shop log a slow answer, and a health check that waits for their backend
# source: the sample application of k8sarch

cluster control_planes=1 workers=2 zones=1 seed=7 app=shop rate=0
run 20s
kubectl patch deployment db -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"db","env":[{"name":"CPU_MS","value":"700"}]}]}}}}'
run 20s
kubectl exec deployment/api -n shop -- curl -s localhost:8080/healthy/all
run 3s
kubectl logs -l app=api -n shop
run 1s
must *warning: waited 70* ms for db*

kubectl logs deployment/db -n shop
run 1s
must *warning: slow request: 700 ms*
