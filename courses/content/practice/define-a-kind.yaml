title: Define a custom resource
minutes: 9
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Understand CRDs, install and configure operators
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Discover and use resources that extend Kubernetes (CRD, Operators)
lessons: ["4.7", "4.5"]
cluster: {workers: 1}
values:
  kind:
    - {name: Backup, plural: backups, field: keepDays}
    - {name: Queue, plural: queues, field: partitions}
    - {name: Report, plural: reports, field: pages}
  most: ["30", "12"]
goal: |
  Add the namespaced kind `<kind.name>` (plural `<kind.plural>`) to the API, as `ops.example.com/v1`. Its field
  `spec.<kind.field>` is an integer, and the API server must refuse values above <most>.

  Then create a <kind.name> named `main` in the namespace `default`, with the value 7.
done: The cluster knows the kind <kind.name>.
checks:
  - say: The <kind.name> main in default has the value 7.
    probe: kubectl get <kind.plural>.v1.ops.example.com main -o jsonpath='{.kind} {.metadata.namespace} {.spec.<kind.field>}'
    prints: <kind.name> default 7
  - say: The value <most> is accepted. A larger value and a text are refused.
    probe: |
      try() { kubectl patch <kind.plural>.ops.example.com main --type=merge -p "{\"spec\": {\"<kind.field>\": $1}}"; }
      try $((<most> - 1)) && try <most> && ! try $((<most> + 1)) && ! try 99 && ! try '"many"'
hints:
  - You need a CustomResourceDefinition named `<kind.plural>.ops.example.com`. See `kubectl explain crd.spec`.
  - Each version has a `schema.openAPIV3Schema`. Give the field a `type` and a `maximum` there.
solution:
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: <kind.plural>.ops.example.com}
    spec:
      group: ops.example.com
      scope: Namespaced
      names: {kind: <kind.name>, plural: <kind.plural>}
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    <kind.field>: {type: integer, maximum: <most>}
    EOF
  - kubectl wait --for=condition=Established crd/<kind.plural>.ops.example.com
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: ops.example.com/v1
    kind: <kind.name>
    metadata: {name: main}
    spec: {<kind.field>: 7}
    EOF
wrong:
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: <kind.plural>.ops.example.com}
    spec:
      group: ops.example.com
      scope: Namespaced
      names: {kind: <kind.name>, plural: <kind.plural>}
      versions:
        - name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    EOF
  - run 2s
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: ops.example.com/v1
    kind: <kind.name>
    metadata: {name: main}
    spec: {<kind.field>: 7}
    EOF
explanation: >-
  With a definition, the API server validates, stores and serves the new kind. Nothing else happens until a controller
  watches these objects. An operator is such a controller, together with its definitions.
