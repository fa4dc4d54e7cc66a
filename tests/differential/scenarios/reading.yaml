name: fresh-cluster
first: true
steps:
- k: get namespaces
- k: get clusterroles -o name
- k: get clusterrolebindings -o name
- k: get roles -A --no-headers
- {k: get serviceaccounts -n kube-system -o name}
- k: get configmaps -A
---
name: describe-pod
steps:
- make: {Pod: web, pod: {nodeSelector: {disk: tape}}, container: {ports: [{containerPort: 80}], env: [{name: MODE, value: test}], livenessProbe: {httpGet: {path: /, port: 80}}}}
- until: events reason=FailedScheduling 1
- k: describe pod web
- k: get pods -o wide --show-labels
- k: events --for pod/web
- k: get events -o wide
- k: logs web
- k: exec web -- ls
---
name: describe-others
steps:
- k: create configmap settings --from-literal=mode=test
- k: create secret generic login --from-literal=password=example
- k: create ingress shop --rule=shop.example.com/*=web:80 --class=none
- make: {NetworkPolicy: closed, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}
- k: create role reader --verb=get,list --resource=pods
- k: describe configmap/settings secret/login ingress/shop networkpolicy/closed role/reader
- k: get configmap,secret,networkpolicy,role,serviceaccount
- k: describe priorityclass system-node-critical
---
name: explain
steps:
- k: explain deployment.spec.strategy.rollingUpdate
- k: explain pod.spec.restartPolicy
- k: explain service.spec.type
- k: explain pod.spec.nothing
---
name: everyday-mistakes
steps:
- k: create deployment web --image=nginx:1.27
- until: deployments status.availableReplicas=1 1
- k: create deployment web --image=nginx:1.27
- k: get pod absent
- k: get jobs
- k: expose deployment web
- k: set image deployment/web wrong=nginx:1.28
- k: scale deployment web --replicas=3 --current-replicas=2
- k: patch deployment web -p '{"spec":{"selector":{"matchLabels":{"app":"other"}}}}'
- k: rollout status service/absent
- k: label deployment web app=other
- k: wait deployment/web --for=condition=Absent --timeout=2s
- k: get pods --field-selector=spec.image=nginx
---
name: field-owners
steps:
- {make: {Deployment: web, spec: {replicas: 1}}, by: apply --server-side --field-manager=git}
- until: deployments status.availableReplicas=1 1
- k: scale deployment web --replicas=2
- {make: {Deployment: web, spec: {replicas: 1}}, by: apply --server-side --field-manager=git}
- until: deployments status.availableReplicas=2 1
- k: get deployment,replicaset --show-managed-fields -o jsonpath='{range .items[*].metadata.managedFields[*]}{.manager} {.operation} {.subresource}{"\n"}{end}'
---
name: apply-removes-fields
steps:
- {make: {ConfigMap: settings, data: {a: "1", b: "2"}}, by: apply}
- k: patch configmap settings -p '{"data":{"c":"3"}}'
- {make: {ConfigMap: settings, data: {a: "1"}}, by: apply}
- {make: {ConfigMap: settings, data: {a: "1"}}, by: apply}
- look: configmaps/settings
- make: {ConfigMap: created, data: {a: "1"}}
- {make: {ConfigMap: created, data: {b: "1"}}, by: apply}
- look: configmaps/created
---
name: selectors-and-sorting
steps:
- make: [{Pod: a, labels: {tier: web, rank: "2"}}, {Pod: b, labels: {tier: db, rank: "1"}}, {Pod: c, labels: {rank: "3"}}]
- until: pods status.conditions[Ready].status=True 3
- k: get pods -l 'tier in (web,db),rank!=1' --show-labels
- k: get pods -l '!tier' -L rank
- k: get pods --sort-by=.metadata.labels.rank -o name
- k: get pods --field-selector=status.phase=Running,metadata.name!=a --no-headers
- k: get pods --field-selector=spec.priority=0
- k: get pods -o 'jsonpath={range .items[?(@.metadata.labels.tier)]}{.metadata.name}{"\n"}{end}'
---
name: set-commands
steps:
- make: {Deployment: web, spec: {replicas: 0}}
- k: set env deployment/web A=1 B=2
- k: set env deployment/web A-
- k: set env deployment/web --list
- k: set resources deployment/web --limits=cpu=100m --requests=cpu=200m
- k: set serviceaccount deployment/web robot
- k: set image deployment/web absent=nginx
- k: expose deployment web
- k: expose deployment web --port=80 --name=front --dry-run=client -o yaml
