title: Route requests with a Gateway
minutes: 10
exams:
  CKA:
    domain: Servicing and Networking
    objective: Use the Gateway API to manage Ingress traffic
lessons: ["5.10", "5.7"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  host: [tickets.example.com, maps.example.org]
  channel: [beta, preview, staff]
setup:
  - kubectl create namespace <ns>
  - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.0/standard-install.yaml
  - for name in stable next; do kubectl run $name -n <ns> --image=hashicorp/http-echo --port=5678 --expose -- -text=$name; done
  - run 3s
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: gateway.networking.k8s.io/v1
    kind: GatewayClass
    metadata: {name: public}
    spec: {controllerName: example.com/gateway-controller}
    EOF
goal: |
  In the namespace `<ns>`, create a Gateway `edge` of the installed class, for HTTP on port 80. It serves only the
  host `<host>`:

  - Requests with the header `X-Channel: <channel>` go to the Service `next`.
  - All other requests go to the Service `stable`.
done: The Gateway routes by header.
checks:
  - say: An ordinary request reaches stable.
    probe: |
      address=$(kubectl get gateway edge -n <ns> -o jsonpath='{.status.addresses[0].value}')
      for n in 1 2 3 4; do curl -s -m 2 -H 'Host: <host>' $address/<unique>$n; done | sort -u
    prints: stable
    answered_by: pods/<ns>/stable
  - say: A request with the header reaches next.
    probe: |
      address=$(kubectl get gateway edge -n <ns> -o jsonpath='{.status.addresses[0].value}')
      for n in 1 2 3 4; do curl -s -m 2 -H 'Host: <host>' -H 'X-Channel: <channel>' $address/<unique>$n; done | sort -u
    prints: next
    answered_by: pods/<ns>/next
  - say: Another host gets 404.
    probe: |
      address=$(kubectl get gateway edge -n <ns> -o jsonpath='{.status.addresses[0].value}')
      for channel in none <channel>; do curl -si -m 2 -H 'Host: other.test' -H "X-Channel: $channel" $address; done
    prints: "HTTP* 404*HTTP* 404*"
hints:
  - >-
    `kubectl get gatewayclass,services -n <ns>` shows the class and the ports. You need a Gateway, and an HTTPRoute
    that names it in `parentRefs`.
  - >-
    Give the route two rules, one with `matches` for `headers`. Test with `curl -H 'Host: <host>'` and the address of
    the Gateway.
solution:
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: edge}
    spec:
      gatewayClassName: public
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: site}
    spec:
      parentRefs: [{name: edge}]
      hostnames: [<host>]
      rules:
        - matches: [{headers: [{name: X-Channel, value: <channel>}]}]
          backendRefs: [{name: next, port: 5678}]
        - backendRefs: [{name: stable, port: 5678}]
    EOF
another:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: edge}
    spec:
      gatewayClassName: public
      listeners: [{name: web, port: 80, protocol: HTTP, hostname: <host>}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: all}
    spec:
      parentRefs: [{name: edge, sectionName: web}]
      rules: [{backendRefs: [{name: stable, port: 5678}]}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: by-header}
    spec:
      parentRefs: [{name: edge}]
      rules:
      - matches: [{headers: [{name: x-channel, value: <channel>}]}]
        backendRefs: [{name: next, port: 5678}]
    EOF
wrong:
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: edge}
    spec:
      gatewayClassName: public
      listeners: [{name: http, protocol: HTTP, port: 80}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: site}
    spec:
      parentRefs: [{name: edge}]
      rules:
        - backendRefs: [{name: next, port: 5678}, {name: stable, port: 5678}]
    EOF
explanation: >-
  The GatewayClass names a controller, the Gateway opens a port, and the HTTPRoute chooses a backend. If several rules
  match, the most specific one wins. With equal paths, that is the one with more header matches.
