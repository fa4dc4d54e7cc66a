# rule: With trafficDistribution, a node sends connections to the endpoints of its zone, or its own. Without such an endpoint it uses all.
# source: kubernetes.io/docs/reference/networking/virtual-ips, "Traffic distribution"; pkg/proxy/topology.go
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=2 seed=7 app=none
run 15s
kubectl run near --image=nginx -l app=web --overrides='{"spec":{"nodeName":"worker-1"}}'
kubectl run far --image=nginx -l app=web --overrides='{"spec":{"nodeName":"worker-2"}}'
kubectl apply -f - {"apiVersion":"v1","kind":"Service","metadata":{"name":"web"},"spec":{"selector":{"app":"web"},"ports":[{"port":80}],"trafficDistribution":"PreferSameZone"}}
run 15s
    pod/near created
    pod/far created
    service/web created

kubectl exec near -- sh -c 'echo I am near > /usr/share/nginx/html/index.html'
kubectl exec far -- sh -c 'echo I am far > /usr/share/nginx/html/index.html'
run 2s
    kubectl printed nothing
    kubectl printed nothing

kubectl exec near -- sh -c 'for i in 1 2 3 4 5 6 7 8; do curl -s web; done | sort -u'
run 2s
    I am near
must *I am near*
must not *I am far*

kubectl label pod near app-
kubectl patch service web -p '{"spec":{"trafficDistribution":"PreferSameNode"}}'
run 3s
    pod/near unlabeled
    service/web patched

kubectl exec near -- curl -s web
run 2s
    I am far
must *I am far*
