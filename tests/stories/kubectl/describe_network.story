# rule: describe shows the addresses behind the paths of an Ingress, and says in words what a NetworkPolicy allows.
# source: k8s.io/kubectl/pkg/describe/describe.go (IngressDescriber, NetworkPolicyDescriber)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
kubectl create deployment web --image=nginx
run 1s
    deployment.apps/web created

kubectl expose deployment web --port=80
run 5s
    service/web exposed

kubectl apply -f - {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"shop"},"spec":{"ingressClassName":"nginx","rules":[{"host":"shop.example.com","http":{"paths":[{"path":"/","pathType":"Prefix","backend":{"service":{"name":"web","port":{"number":80}}}},{"path":"/api","pathType":"Prefix","backend":{"service":{"name":"api","port":{"number":80}}}}]}}]}}
kubectl apply -f - {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"db"},"spec":{"podSelector":{"matchLabels":{"app":"db"}},"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}},{"ipBlock":{"cidr":"10.0.0.0/8"}}],"ports":[{"port":5432}]}]}}
run 1s
    ingress.networking.k8s.io/shop created
    networkpolicy.networking.k8s.io/db created

kubectl describe ingress shop
run 1s
    Name:             shop
    Labels:           <none>
    Namespace:        default
    Address:
    Ingress Class:    nginx
    Default backend:  <default>
    Rules:
      Host              Path  Backends
      ----              ----  --------
      shop.example.com
                        /      web:80 (10.244.1.2:80)
                        /api   api:80 (<error: services "api" not found>)
    Annotations:        <none>
    Events:             <none>
must *web:80 (10.244.1.2:80)*
must *api:80 (<error: services "api" not found>)*

kubectl describe networkpolicy db
run 1s
    Name:         db
    Namespace:    default
    Created on:   2026-01-01 00:00:16 +0000 UTC
    Labels:       <none>
    Annotations:  <none>
    Spec:
      PodSelector:     app=db
      Allowing ingress traffic:
        To Port: 5432/TCP
        From:
          PodSelector: app=api
        From:
          IPBlock:
            CIDR: 10.0.0.0/8
            Except:
      Not affecting egress traffic
      Policy Types: Ingress
must *To Port: 5432/TCP*

kubectl describe endpoints web
run 1s
    Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
    Name:         web
    Namespace:    default
    Labels:       app=web
                  endpoints.kubernetes.io/managed-by=endpoint-controller
    Annotations:  endpoints.kubernetes.io/last-change-trigger-time: 2026-01-01T00:00:12Z
    Subsets:
      Addresses:          10.244.1.2
      NotReadyAddresses:  <none>
      Ports:
        Name     Port  Protocol
        ----     ----  --------
        <unset>  80    TCP
    Events:  <none>
must *10.244.1.2*
