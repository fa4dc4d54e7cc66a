# rule: An ExternalName can lead to the internet. Egress policies also apply to the internet and to the API server.
# source: kubernetes.io/docs/concepts/services-networking/network-policies
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl run client --image=nginx
run 10s
    pod/client created

kubectl create service externalname docs --external-name=example.com
run 3s
    service/docs created

kubectl exec client -- curl -sSk -m 3 -o /dev/null -w %{http_code} docs
run 1s
    200
must 200

kubectl apply -f - {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "egress"}, "spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"ports": [{"port": 53, "protocol": "UDP"}]}]}}
run 3s
    networkpolicy.networking.k8s.io/egress created

kubectl exec client -- curl -sSk -m 3 -o /dev/null -w %{http_code} example.com
run 5s
    000curl: (28) Connection timed out after 3000 milliseconds
    command terminated with exit code 28
must *timed out*

kubectl exec client -- curl -sSk -m 3 -o /dev/null -w %{http_code} https://kubernetes.default
run 5s
    000curl: (28) Connection timed out after 3000 milliseconds
    command terminated with exit code 28
must *timed out*

kubectl apply -f - {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "egress"}, "spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"ports": [{"port": 53, "protocol": "UDP"}]}, {"to": [{"ipBlock": {"cidr": "0.0.0.0/0", "except": ["192.168.0.0/16"]}}]}]}}
run 3s
    networkpolicy.networking.k8s.io/egress configured

kubectl exec client -- curl -sSk -m 3 -o /dev/null -w %{http_code} example.com
run 5s
    200
must 200

kubectl exec client -- curl -sSk -m 3 -o /dev/null -w %{http_code} https://kubernetes.default
run 5s
    000curl: (28) Connection timed out after 3000 milliseconds
    command terminated with exit code 28
must *timed out*
