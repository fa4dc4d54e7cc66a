# rule: The SRV records of a headless Service name each of its ready pods. Those of another Service name the Service.
# source: github.com/kubernetes/dns, docs/specification.md (2.3.2, 2.4.2)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl run db-0 --image=nginx -l app=db --overrides='{"spec":{"hostname":"db-0","subdomain":"db"}}'
kubectl run tools --image=nicolaka/netshoot -- sleep 600
kubectl apply -f - {"apiVersion":"v1","kind":"Service","metadata":{"name":"db"},"spec":{"clusterIP":"None","selector":{"app":"db"},"ports":[{"name":"sql","port":5432}]}}
kubectl apply -f - {"apiVersion":"v1","kind":"Service","metadata":{"name":"any"},"spec":{"selector":{"app":"db"},"ports":[{"port":80}]}}
run 30s
    pod/db-0 created
    pod/tools created
    service/db created
    service/any created

kubectl exec tools -- nslookup -type=srv _sql._tcp.db
run 2s
    _sql._tcp.db.default.svc.cluster.local	service = 0 100 5432 db-0.db.default.svc.cluster.local.
must *service = 0 100 5432 db-0.db.default.svc.cluster.local.*

kubectl exec tools -- dig +short SRV any.default.svc.cluster.local
run 2s
    0 100 80 any.default.svc.cluster.local.
must *0 100 80 any.default.svc.cluster.local.*

kubectl exec tools -- nslookup -type=srv _http._tcp.db
run 2s
    ** server can't find _http._tcp.db: NXDOMAIN
    command terminated with exit code 1
must *NXDOMAIN*
