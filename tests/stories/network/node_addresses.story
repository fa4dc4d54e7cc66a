# rule: A hostPort leads to its pod only on that pod's node. An external IP of a Service leads to its endpoints.
# source: the CNI plugin portmap; kubernetes.io/docs/concepts/services-networking/service, "External IPs"
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 15s
kubectl apply -f - {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","labels":{"app":"web"}},"spec":{"nodeName":"worker-1","containers":[{"name":"c","image":"nginx","ports":[{"containerPort":80,"hostPort":8080}]}]}}
kubectl apply -f - {"apiVersion":"v1","kind":"Service","metadata":{"name":"web"},"spec":{"selector":{"app":"web"},"ports":[{"port":80}],"externalIPs":["192.168.0.2"]}}
run 15s
    pod/web created
    service/web created

shell "curl -s 192.168.0.1:8080 | grep title"
run 2s
    <title>Welcome to nginx!</title>
must *Welcome to nginx*

shell "curl 192.168.0.2:8080"
run 2s
    curl: (7) Failed to connect to 192.168.0.2 port 8080 after 0 ms: Couldn't connect to server
must *Failed to connect*

shell "curl -s 192.168.0.2 | grep title"
run 2s
    <title>Welcome to nginx!</title>
must *Welcome to nginx*

kubectl delete pod web
run 5s
    pod "web" deleted from default namespace

shell "curl 192.168.0.1:8080"
run 2s
    curl: (7) Failed to connect to 192.168.0.1 port 8080 after 0 ms: Couldn't connect to server
must *Failed to connect*
