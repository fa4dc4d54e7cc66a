# rule: The Endpoints of a Service without a selector are copied into an EndpointSlice, which is deleted with them.
# source: kubernetes/pkg/controller/endpointslicemirroring/reconciler.go
# shows: PlanMade RulesSynced

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion":"v1","kind":"Service","metadata":{"name":"old-db"},"spec":{"ports":[{"port":5432}]}}
run 2s
    The rules of worker-1 now lead default/old-db to nowhere: it is refused

kubectl apply -f - {"apiVersion":"v1","kind":"Endpoints","metadata":{"name":"old-db"},"subsets":[{"addresses":[{"ip":"192.0.2.42"}],"ports":[{"port":5432}]}]}
run 3s
    Endpoints default/old-db have 1 address: their controller updates the EndpointSlices
    The rules of worker-1 now lead default/old-db to 1 endpoint (192.0.2.42)
must The rules of worker-1 now lead default/old-db to 1 endpoint (192.0.2.42)

kubectl label endpoints old-db endpointslice.kubernetes.io/skip-mirror=true
run 3s
    Endpoints default/old-db have 0 addresses: their controller updates the EndpointSlices
    The rules of worker-1 now lead default/old-db to nowhere: it is refused
must The rules of worker-1 now lead default/old-db to nowhere: it is refused

kubectl label endpoints old-db endpointslice.kubernetes.io/skip-mirror-
run 3s
    Endpoints default/old-db have 1 address: their controller updates the EndpointSlices
    The rules of worker-1 now lead default/old-db to 1 endpoint (192.0.2.42)
must The rules of worker-1 now lead default/old-db to 1 endpoint (192.0.2.42)

kubectl delete endpoints old-db
run 3s
    Endpoints default/old-db have 0 addresses: their controller updates the EndpointSlices
    The owner of EndpointSlice default/old-db-zgfms is gone, so the garbage collector deletes it
    The rules of worker-1 now lead default/old-db to nowhere: it is refused
must The rules of worker-1 now lead default/old-db to nowhere: it is refused
