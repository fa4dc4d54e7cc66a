# rule: port-forward occupies a port of the terminal's machine. Requests to it reach the pod through the API server and the kubelet, until the command is ended.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/portforward/portforward.go; client-go/tools/portforward/portforward.go
# shows: TerminalPrinted TerminalWrote

cluster control_planes=1 workers=1 zones=1 seed=71 app=none
run 10s
kubectl create deployment web --image=nginx
run 1s
    deployment.apps/web created

kubectl expose deployment web --port=8080 --target-port=80
run 10s
    service/web exposed

kubectl port-forward service/web 9000:8080
run 1s
    Forwarding from 127.0.0.1:9000 -> 80
    Forwarding from [::1]:9000 -> 80
must Forwarding from 127.0.0.1:9000 -> 80

shell "curl -s localhost:9000 | grep title"
run 1s
    Handling connection for 9000
    <title>Welcome to nginx!</title>
must *<title>Welcome to nginx!</title>*

kubectl port-forward deployment/web 9000:80
run 1s
    Unable to listen on port 9000: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 127.0.0.1:9000: bind: address already in use unable to create listener: Error listen tcp6 [::1]:9000: bind: address already in use]
    error: unable to listen on any of the requested ports: [{9000 80}]
must *error: unable to listen on any of the requested ports: ?{9000 80}?

interrupt "kubectl port-forward service/web 9000:8080"
    Forwarding from 127.0.0.1:9000 -> 80
    Forwarding from [::1]:9000 -> 80
    Handling connection for 9000
    ^C

shell "curl localhost:9000"
run 1s
    curl: (7) Failed to connect to localhost port 9000 after 0 ms: Couldn't connect to server
must curl: (7) Failed to connect to localhost port 9000*

kubectl port-forward deployment/web 9000:81
run 1s
    Forwarding from 127.0.0.1:9000 -> 81
    Forwarding from [::1]:9000 -> 81

shell "curl localhost:9000"
run 1s
    Handling connection for 9000
    Forwarding from 127.0.0.1:9000 -> 81
    Forwarding from [::1]:9000 -> 81
    Handling connection for 9000
    E0101 00:00:26.002060    1001 portforward.go:424] "Unhandled Error" err="an error occurred forwarding 9000 -> 81: error forwarding port 81 to pod c4c5e4cd-6dda-4f50-8539-fc2c09c2f59f, uid : failed to connect to localhost:81 inside namespace, IPv4: dial tcp4 127.0.0.1:81: connect: connection refused"
    error: lost connection to pod
    curl: (52) Empty reply from server
must *an error occurred forwarding 9000 -> 81: *connect: connection refused"*
must curl: (52) Empty reply from server

kubectl port-forward service/web 9000:81
run 1s
    error: Service web does not have a service port 81
must error: Service web does not have a service port 81

kubectl run short --image=nginx
run 5s
    pod/short created

kubectl port-forward pod/short 9100:80
run 1s
    Forwarding from 127.0.0.1:9100 -> 80
    Forwarding from [::1]:9100 -> 80

kubectl delete pod short --now
run 5s
    pod "short" deleted from default namespace
    pod "short" deleted from default namespace

shell "curl localhost:9100"
run 1s
    Handling connection for 9100
    Forwarding from 127.0.0.1:9100 -> 80
    Forwarding from [::1]:9100 -> 80
    Handling connection for 9100
    E0101 00:00:39.001060    1001 portforward.go:424] "Unhandled Error" err="an error occurred forwarding 9100 -> 80: error forwarding port 80 to pod 666be694-7c64-4e19-adac-20d1c390c075, uid : failed to find sandbox "666be694-7c64-4e19-adac-20d1c390c075" in store: not found"
    error: lost connection to pod
    curl: (52) Empty reply from server
must *an error occurred forwarding 9100 -> 80: error forwarding port 80 to pod *: not found*
must *error: lost connection to pod
