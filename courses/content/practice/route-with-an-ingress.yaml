title: Route two paths with an Ingress
minutes: 6
exams:
  CKA:
    domain: Servicing and Networking
    objective: Know how to use Ingress controllers and Ingress resources
  CKAD:
    domain: Services and Networking
    objective: Use Ingress rules to expose applications
lessons: ["5.10", "5.7"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  host: [tickets.example.com, maps.example.org]
  path: [/api, /v2, /data]
setup:
  - kubectl create namespace <ns>
  - kubectl create namespace ingress
  - kubectl create deployment traefik -n ingress --image=traefik --port=80
  - kubectl create service nodeport traefik -n ingress --tcp=80 --node-port=30080
  - for name in site api; do kubectl run $name -n <ns> --image=hashicorp/http-echo --port=5678 --expose -- -text=$name; done
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: traefik}
    spec: {controller: traefik.io/ingress-controller}
    EOF
goal: >-
  An ingress controller answers at `http://192.168.0.1:30080`. For the host `<host>` only, send `<path>` and
  everything below it to the Service `api`, and all other paths to the Service `site`. Both are in the namespace
  `<ns>`.
done: The Ingress routes both paths.
checks:
  - say: <path> and the paths below it reach api.
    probe: |
      for path in <path> <path>/<unique>/7; do curl -s -m 2 -H 'Host: <host>' http://192.168.0.1:30080$path; done
    prints: api?api
    answered_by: pods/<ns>/api
  - say: Other paths reach site.
    probe: |
      for path in / /<unique>; do curl -s -m 2 -H 'Host: <host>' http://192.168.0.1:30080$path; done
    prints: site?site
    answered_by: pods/<ns>/site
  - say: Another host gets 404.
    probe: |
      for path in / <path>; do curl -si -m 2 -H 'Host: other.test' http://192.168.0.1:30080$path; done
    prints: "HTTP* 404*HTTP* 404*"
hints:
  - >-
    An Ingress must be in the namespace of its Services. `kubectl get ingressclass,services -n <ns>` shows the class
    and the ports.
  - >-
    In `kubectl create ingress --rule`, a path that ends with `*` gets the type Prefix. Test with `curl -H 'Host:
    <host>'`.
solution:
  - kubectl create ingress site -n <ns> --class=traefik --rule='<host><path>*=api:5678' --rule='<host>/*=site:5678'
wrong:
  - kubectl create ingress site -n <ns> --class=traefik --rule='<host><path>=api:5678' --rule='<host>/=site:5678'
explanation: >-
  An Ingress is a list of rules that the controller of its class follows. The type Exact matches one path, and Prefix
  also the paths below it. The longest matching path wins.
