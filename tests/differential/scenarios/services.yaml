name: service-endpoints
steps:
- make:
  - {Pod: good, labels: {app: web}, container: {ports: [{name: http, containerPort: 80}]}}
  - {Pod: unready, labels: {app: web}, container: {ports: [{name: http, containerPort: 80}], readinessProbe: {exec: {command: ["false"]}}}}
- until: pods status.phase=Running 2
- make: {Service: web, spec: {selector: {app: web}, ports: [{port: 8080, targetPort: http}]}}
- look: services endpoints endpointslices
- k: get endpoints,endpointslices,services
- k: describe service web
- k: describe endpoints web
---
name: service-terminating
steps:
- make:
  - {Pod: slow, labels: {app: web}, container: {lifecycle: {preStop: {sleep: {seconds: 15}}}}}
  - {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}
- until: endpointslices endpoints[].conditions.ready=true 1
- k: delete pod slow --wait=false
- {look: endpoints endpointslices, omit: metadata}
- until: pods 0
- {look: endpoints endpointslices, omit: metadata}
- k: get endpoints,endpointslices
---
name: service-repairs
steps:
- make: [{Pod: web}, {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}]
- until: endpointslices endpoints[].conditions.ready=true 1
- k: delete endpointslice $(name endpointslices)
- {until: "endpointslices endpoints[].conditions.ready=true 1", seconds: 20}
- k: delete endpoints web
- {until: endpoints 1, seconds: 20}
- k: label endpoints web seen=yes
- k: wait endpoints/web --for=jsonpath={.subsets[0].ports[0].port}=80 --timeout=5s
- {k: get endpoints web --watch --request-timeout=3s, omit: "exit code|Timeout|deadline|canceled"}
---
name: service-traffic-hints
steps:
- make: [{Pod: web}, {Service: web, spec: {selector: {app: web}, ports: [{port: 80}], trafficDistribution: PreferSameNode}}]
- until: endpointslices endpoints[].conditions.ready=true 1
- {look: endpointslices, omit: metadata}
---
name: service-headless
steps:
- make:
  - {Service: db, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 5432}]}}
  - {Pod: db, labels: {app: db}, pod: {hostname: one, subdomain: db}, container: {readinessProbe: {exec: {command: ["false"]}}}}
- until: pods status.phase=Running 1
- look: services endpoints endpointslices
- k: patch service db -p '{"spec":{"type":"NodePort"}}'
---
name: service-without-selector
steps:
- make:
  - {Service: outside, spec: {ports: [{port: 80}]}}
  - {Endpoints: outside, subsets: [{addresses: [{ip: 192.168.7.7}], ports: [{port: 8080}]}]}
- look: endpoints endpointslices
- k: delete service outside
- look: endpoints endpointslices
---
name: service-type-changes
steps:
- make: {Service: web, spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: web}, ports: [{port: 80}]}}
- {look: services, only: spec}
- k: patch service web -p '{"spec":{"type":"ClusterIP"}}'
- {look: services, only: spec}
- k: patch service web -p '{"spec":{"clusterIP":"10.96.7.7"}}'
- k: create service nodeport low --tcp=80 --node-port=80
- k: create service externalname away --external-name=example.com
- k: get services
---
name: service-selector-changes
steps:
- make: [{Pod: blue}, {Pod: green}, {Service: web, spec: {selector: {app: blue}, ports: [{port: 80}]}}]
- until: pods status.phase=Running 2
- k: patch service web -p '{"spec":{"selector":{"app":"green"}}}'
- {look: endpoints endpointslices, omit: metadata}
- k: label pod green app=none --overwrite
- {look: endpoints endpointslices, omit: metadata}
- k: describe service web
