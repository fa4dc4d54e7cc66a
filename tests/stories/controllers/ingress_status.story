# rule: Without an ingress controller for its class, an Ingress has no address. A controller passes requests on by host and path.
# source: kubernetes.io/docs/concepts/services-networking/ingress; github.com/kubernetes/ingress-nginx, internal/ingress/status
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl run web --image=nginx --port=80 --expose
kubectl apply -f - {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"shop"},"spec":{"ingressClassName":"nginx","rules":[{"host":"shop.example.com","http":{"paths":[{"path":"/","pathType":"Prefix","backend":{"service":{"name":"web","port":{"number":80}}}}]}}]}}
run 5s
    Service default/web now has 0 ready of 0 endpoints
    service/web created
    pod/web created
    ingress.networking.k8s.io/shop created
    Service default/web now has 1 ready of 1 endpoints

kubectl get ingress
run 1s
    NAME   CLASS   HOSTS              ADDRESS   PORTS   AGE
    shop   nginx   shop.example.com             80      5s
must not *192.168.0.1*

kubectl run edge --image=registry.k8s.io/ingress-nginx/controller:v1.12.1 --port=80 --expose
run 15s
    Service default/edge now has 0 ready of 0 endpoints
    service/edge created
    pod/edge created
    Service default/edge now has 1 ready of 1 endpoints

kubectl get ingress
run 1s
    NAME   CLASS   HOSTS              ADDRESS   PORTS   AGE
    shop   nginx   shop.example.com             80      21s
must not *192.168.0.1*

kubectl exec web -- curl -s -H 'Host: shop.example.com' http://edge
run 2s
    default backend - 404
must *default backend - 404*

kubectl apply -f - {"apiVersion":"networking.k8s.io/v1","kind":"IngressClass","metadata":{"name":"nginx"},"spec":{"controller":"k8s.io/ingress-nginx"}}
run 2s
    ingressclass.networking.k8s.io/nginx created
    Ingress default/shop can be reached at 192.168.0.1

kubectl get ingress
run 1s
    NAME   CLASS   HOSTS              ADDRESS       PORTS   AGE
    shop   nginx   shop.example.com   192.168.0.1   80      26s
must *192.168.0.1*

kubectl exec web -- curl -s -H 'Host: shop.example.com' http://edge
run 2s
    <!DOCTYPE html>
    <html>
    <head>
    <title>Welcome to nginx!</title>
    </head>
    <body>
    <h1>Welcome to nginx!</h1>
    <p>If you see this page, the nginx web server is successfully installed and
    working. Further configuration is required.</p>
    </body>
    </html>
must *Welcome to nginx!*

kubectl exec web -- curl -s http://edge
run 2s
    default backend - 404
must *default backend - 404*
