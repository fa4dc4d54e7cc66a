name: gc-foreground
steps:
- make: {Deployment: web, spec: {replicas: 1}}
- until: deployments status.availableReplicas=1 1
- k: patch pod $(name pods) -p '{"metadata":{"finalizers":["example.com/hold"]}}'
- k: delete deployment web --cascade=foreground --wait=false
- until: pods status.phase=Succeeded 1
- look: deployments replicasets
- {look: pods, only: "of them|metadata"}
- k: get deployment,replicaset,pod
- k: patch pod $(name pods) -p '{"metadata":{"finalizers":null}}'
- until: deployments 0
---
name: gc-orphan
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: delete deployment web --cascade=orphan
- look: replicasets
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
- k: delete deployment web
- until: pods 0
---
name: namespace-stuck
lasts: 40
steps:
- make: [{ConfigMap: held, meta: {finalizers: [example.com/hold]}}, {Deployment: web}]
- until: deployments status.availableReplicas=1 1
- k: delete namespace $NS --wait=false
- until: namespaces status.conditions[NamespaceFinalizersRemaining].status=True 1
- sleep: 8
- look: namespaces
- k: create configmap late
- k: get namespace $NS
- k: describe namespace $NS
- k: patch configmap held -p '{"metadata":{"finalizers":null}}'
- until: namespaces 0
---
name: namespace-furniture
steps:
- k: delete serviceaccount default
- k: delete configmap kube-root-ca.crt
- {until: serviceaccounts/default 1, seconds: 15}
- {until: configmaps/kube-root-ca.crt 1, seconds: 15}
- {look: serviceaccounts configmaps, omit: data.ca.crt}
- make: {Pod: after}
- until: pods status.phase=Running 1
---
name: custom-resource-life
cleanup: [delete crd pizzas.custom-resource-life.example.com --wait=false]
lasts: 40
steps:
- make:
    CustomResourceDefinition: pizzas.$NS.example.com
    spec:
      group: $NS.example.com
      scope: Namespaced
      names: {kind: Pizza, plural: pizzas, shortNames: [pz]}
      versions:
      - name: v1
        served: true
        storage: true
        subresources: {status: {}, scale: {specReplicasPath: .spec.slices, statusReplicasPath: .status.slices}}
        additionalPrinterColumns: [{name: Slices, type: integer, jsonPath: .spec.slices}]
        schema: {openAPIV3Schema: {type: object, description: A meal., properties: {spec: {type: object, properties: {slices: {type: integer, default: 8, maximum: 12, description: How many pieces.}}}}}}
- until: customresourcedefinitions status.conditions[Established].status=True 1
- look: customresourcedefinitions
- make: {Pizza: lunch, apiVersion: $NS.example.com/v1, spec: {cheese: true}, meta: {finalizers: [example.com/eat]}}
- k: scale pizza lunch --replicas=10
- k: get pz
- k: scale pizza lunch --replicas=20
- k: explain pizza.spec
- {k: describe pizza lunch, omit: Resource Version}
- k: delete crd pizzas.$NS.example.com --wait=false
- sleep: 7
- {look: customresourcedefinitions, only: "finalizers|Terminating"}
- make: {Pizza: dinner, apiVersion: $NS.example.com/v1}
- k: patch pizza lunch --type=merge -p '{"metadata":{"finalizers":null}}'
- until: customresourcedefinitions 0
---
name: gc-two-owners
steps:
- make: [{ConfigMap: first}, {ConfigMap: second}]
- make:
    ConfigMap: shared
    meta:
      ownerReferences:
      - {apiVersion: v1, kind: ConfigMap, name: first, uid: $(uid configmaps/first)}
      - {apiVersion: v1, kind: ConfigMap, name: second, uid: $(uid configmaps/second)}
- k: delete configmap first
- look: configmaps/shared
- k: delete configmap second
- {until: configmaps/shared 0, seconds: 20}
---
name: gc-missing-owner
steps:
- make:
    ConfigMap: stray
    meta:
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: gone, uid: 11111111-2222-3333-4444-555555555555}]
- {until: configmaps/stray 0, seconds: 20}
- make: {ConfigMap: nameless, meta: {ownerReferences: [{apiVersion: v1, kind: Pod, name: web}]}}
---
name: finalizer-holds
steps:
- make: {ConfigMap: held, meta: {finalizers: [example.com/hold]}, data: {a: "1"}}
- k: delete configmap held --wait=false
- look: configmaps/held
- k: patch configmap held -p '{"metadata":{"finalizers":["example.com/more"]}}'
- k: patch configmap held -p '{"data":{"a":"2"}}'
- k: create configmap held
- k: patch configmap held --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
- k: get configmap held
---
name: namespace-protected
steps:
- k: delete namespace default
- k: delete namespace kube-system
- k: create namespace Bad_Name
- k: create configmap lost --namespace=absent
- k: label namespace $NS kubernetes.io/metadata.name=other --overwrite
- look: namespaces
