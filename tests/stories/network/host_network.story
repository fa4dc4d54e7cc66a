# rule: A pod with hostNetwork has the address of its node, and can be reached there and through a Service.
# source: kubernetes.io, the reference of PodSpec (hostNetwork)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl run web --image=nginx --port=80 --expose --overrides='{"spec":{"hostNetwork":true}}'
kubectl run shell --image=alpine/curl -- sleep 1d
run 15s
    service/web created
    pod/web created
    pod/shell created

kubectl get pod web -o wide
run 1s
    NAME   READY   STATUS    RESTARTS   AGE   IP            NODE       NOMINATED NODE   READINESS GATES
    web    1/1     Running   0          15s   192.168.0.1   worker-1   <none>           <none>
must web *192.168.0.1 *

kubectl exec shell -- sh -c "curl -s web | grep title; curl -sS 192.168.0.1:81"
run 2s
    <title>Welcome to nginx!</title>
    curl: (7) Failed to connect to 192.168.0.1 port 81 after 0 ms: Couldn't connect to server
    command terminated with exit code 7
must *Welcome to nginx*
must *port 81*
