# rule: proxy serves the API on a local port with the rights of its user, but no exec and attach.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/proxy/proxy_server.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=72 app=none
run 10s
kubectl create configmap colours --from-literal=sky=blue
shell "kubectl proxy --port=8080 &"
run 1s
    configmap/colours created

shell "curl -s localhost:8080/api/v1/namespaces/default/configmaps/colours | grep sky"
run 1s
                "f:sky": {},
        "sky": "blue"
must *"sky": "blue"

shell "curl -s -X DELETE localhost:8080/api/v1/namespaces/default/configmaps/colours | grep status"
run 1s
      "status": "Success",
must *"status": "Success"*

shell "curl -s localhost:8080/api/v1/namespaces/default/pods/web/exec"
run 1s
    Forbidden
must Forbidden

shell "kill %1; curl localhost:8080"
run 1s
    [1] 1002
    Starting to serve on 127.0.0.1:8080
    curl: (7) Failed to connect to localhost port 8080 after 0 ms: Couldn't connect to server
must curl: (7) Failed to connect*
