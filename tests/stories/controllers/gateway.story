# rule: A Gateway waits for a controller. With one, it gets a proxy and an address, and is Programmed. The host of an HTTPRoute reaches its Service, another host gets 404, and backends share the requests by weight.
# source: kubernetes.io, "Gateway API"; gateway-api.sigs.k8s.io, "API Reference" (HTTPRoute)
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 10s
kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/standard-install.yaml
kubectl create deployment tea --image=nginx
kubectl create deployment coffee --image=httpd
run 2s
    deployment.apps/tea created
    deployment.apps/coffee created
    customresourcedefinition.apiextensions.k8s.io/gatewayclasses.gateway.networking.k8s.io created
    customresourcedefinition.apiextensions.k8s.io/gateways.gateway.networking.k8s.io created
    customresourcedefinition.apiextensions.k8s.io/httproutes.gateway.networking.k8s.io created
    customresourcedefinition.apiextensions.k8s.io/referencegrants.gateway.networking.k8s.io created

kubectl expose deployment tea --port=80
kubectl expose deployment coffee --port=80
kubectl apply -f - {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "shop"}, "spec": {"gatewayClassName": "example", "listeners": [{"name": "http", "protocol": "HTTP", "port": 80}]}}
kubectl apply -f - {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "tea"}, "spec": {"parentRefs": [{"name": "shop"}], "hostnames": ["tea.example"], "rules": [{"backendRefs": [{"name": "tea", "port": 80}]}]}}
run 2s
    service/tea exposed
    gateway.gateway.networking.k8s.io/shop created
    httproute.gateway.networking.k8s.io/tea created
    service/coffee exposed

kubectl get gateway
run 1s
    NAME   CLASS     ADDRESS   PROGRAMMED   AGE
    shop   example             Unknown      2s
must shop * example * Unknown *

kubectl apply -f - {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "GatewayClass", "metadata": {"name": "example"}, "spec": {"controllerName": "example.com/gateway-controller"}}
run 15s
    gatewayclass.gateway.networking.k8s.io/example created

kubectl get gateway-api
run 1s
    NAME                                             CONTROLLER                       ACCEPTED   AGE
    gatewayclass.gateway.networking.k8s.io/example   example.com/gateway-controller   True       15s
    NAME                                     CLASS     ADDRESS      PROGRAMMED   AGE
    gateway.gateway.networking.k8s.io/shop   example   172.16.1.3   True         18s
    NAME                                      HOSTNAMES         AGE
    httproute.gateway.networking.k8s.io/tea   ["tea.example"]   18s
must */shop * example * 172.* True *
must *"tea.example"*

why deployment/shop-proxy
    16.2 s The Deployment controller counted 1 ready pod of Deployment default/shop-proxy
    16.2 s The ReplicaSet controller counted 1 ready pod of ReplicaSet default/shop-proxy-7b6f6f97b7
    16.2 s The kubelet of worker-2 reported default/shop-proxy-7b6f6f97b7-d8gm5: Running, ready
    beside: 15.0 s The scheduler bound default/shop-proxy-7b6f6f97b7-d8gm5 to worker-2
    beside: 15.3 s The runtime of worker-2 made the sandbox of pod default/shop-proxy-7b6f6f97b7-d8gm5, with the address 10.244.2.3
    16.2 s The runtime of worker-2 started container proxy of pod default/shop-proxy-7b6f6f97b7-d8gm5
    beside: 15.0 s The scheduler bound default/shop-proxy-7b6f6f97b7-d8gm5 to worker-2
    beside: 15.3 s The runtime of worker-2 made the sandbox of pod default/shop-proxy-7b6f6f97b7-d8gm5, with the address 10.244.2.3
    16.0 s worker-2 pulled the image gateway-proxy:1 in 0.7 s
    15.0 s The scheduler bound default/shop-proxy-7b6f6f97b7-d8gm5 to worker-2
    15.0 s The ReplicaSet controller created default/shop-proxy-7b6f6f97b7-d8gm5, because it had 0 of 1
    15.0 s The Deployment controller created ReplicaSet default/shop-proxy-7b6f6f97b7
    15.0 s The Gateway controller created Deployment default/shop-proxy
    15.0 s kubectl created GatewayClass example
    15.0 s You applied GatewayClass example
must why * You applied GatewayClass example

kubectl describe httproute tea
run 1s
    Name:         tea
    Namespace:    default
    Labels:       <none>
    Annotations:  <none>
    API Version:  gateway.networking.k8s.io/v1
    Kind:         HTTPRoute
    Metadata:
      Creation Timestamp:  2026-01-01T00:00:12Z
      Generation:          1
      Resource Version:    125
      UID:                 cc8fcf45-f3ae-43c2-860a-b5024e83c6cd
    Spec:
      Hostnames:
        tea.example
      Parent Refs:
        Group:  gateway.networking.k8s.io
        Kind:   Gateway
        Name:   shop
      Rules:
        Backend Refs:
          Group:
          Kind:    Service
          Name:    tea
          Port:    80
          Weight:  1
        Matches:
          Path:
            Type:   PathPrefix
            Value:  /
    Status:
      Parents:
        Conditions:
          Last Transition Time:  2026-01-01T00:00:15Z
          Message:
          Observed Generation:   1
          Reason:                Accepted
          Status:                True
          Type:                  Accepted
          Last Transition Time:  2026-01-01T00:00:15Z
          Message:
          Observed Generation:   1
          Reason:                ResolvedRefs
          Status:                True
          Type:                  ResolvedRefs
        Controller Name:         example.com/gateway-controller
        Parent Ref:
          Group:  gateway.networking.k8s.io
          Kind:   Gateway
          Name:   shop
    Events:       <none>
must *Reason: * ResolvedRefs

shell "curl -s -H 'Host: tea.example' $(kubectl get gateway shop -o jsonpath='{.status.addresses[0].value}') | grep title"
run 1s
    <title>Welcome to nginx!</title>
must *Welcome to nginx*

shell "curl -s -H 'Host: other.example' $(kubectl get gateway shop -o jsonpath='{.status.addresses[0].value}')"
run 1s
    404 Not Found
must 404 Not Found

kubectl exec deploy/tea -- curl -sI --resolve tea.example:80:$(kubectl get gateway shop -o jsonpath='{.status.addresses[0].value}') http://tea.example/ | grep -c 200
run 1s
    1
must 1

kubectl patch httproute tea --type=merge -p '{"spec": {"rules": [{"backendRefs": [{"name": "tea", "port": 80, "weight": 9}, {"name": "coffee", "port": 80, "weight": 1}]}]}}'
run 3s
    httproute.gateway.networking.k8s.io/tea patched

shell "A=$(kubectl get gateway shop -o jsonpath='{.status.addresses[0].value}'); for i in $(seq 200); do curl -s -H 'Host: tea.example' $A; done | grep -c 'It works'"
run 20s
    25
must [123][0-9]

kubectl delete gateway shop
run 10s
    gateway.gateway.networking.k8s.io "shop" deleted from default namespace

kubectl get deployment/shop-proxy service/shop-proxy
run 1s
    Error from server (NotFound): deployments.apps "shop-proxy" not found
    Error from server (NotFound): services "shop-proxy" not found
must 2 times *"shop-proxy" not found
