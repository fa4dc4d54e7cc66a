name: rbac-escalation-verbs
cleanup: [delete clusterrole rbac-escalation-verbs, delete clusterrolebinding rbac-escalation-verbs]
steps:
- make:
  - Role: editor
    rules:
    - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create, get, patch]}
    - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [bind], resourceNames: [view]}
    - {apiGroups: [""], resources: [pods, "*/status"], verbs: [get, list]}
    - {apiGroups: [""], resources: [configmaps], verbs: [get], resourceNames: [a]}
  - {Role: escalator, rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [create, escalate]}]}
  - {ClusterRole: $NS, rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [create]}]}
- k: create rolebinding editor --role=editor --user=joe
- k: create rolebinding escalator --role=escalator --user=eve
- k: create clusterrolebinding $NS --clusterrole=$NS --user=carl
- sleep: 1
- k: create role same --verb=get --resource=pods,pods/status --as=joe
- k: create role more --verb=get,delete,watch --resource=pods,deployments --as=joe
- k: create role named --verb=get --resource=configmaps --resource-name=a,b --as=joe
- k: create role unnamed --verb=get --resource=configmaps --as=joe --dry-run=server
- k: patch role same --as=joe --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"*"}]'
- k: label role escalator a=b --as=joe
- k: create rolebinding viewer --clusterrole=view --user=vera --as=joe
- k: create rolebinding same --role=same --user=vera --as=joe
- k: create rolebinding absent --role=absent --user=vera --as=joe
- k: create role anything --verb=delete --resource=secrets --as=eve
- {make: {ClusterRole: $NS-all, aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}}, by: create --as=carl}
---
name: rbac-request-attributes
steps:
- make:
  - Role: narrow
    rules:
    - {apiGroups: [""], resources: [configmaps], verbs: [create, list], resourceNames: [a]}
    - {apiGroups: [""], resources: [namespaces], verbs: [get]}
- k: create rolebinding narrow --role=narrow --user=nora
- k: create rolebinding dangling --clusterrole=no-such-role --user=dan --user=dora
- k: create rolebinding dangling-2 --role=missing --user=dora
- sleep: 1
- k: create configmap a --as=nora
- k: create configmap a
- k: get configmaps --as=nora
- k: get configmaps --field-selector=metadata.name=a --as=nora
- k: get namespace $NS --as=nora
- k: get namespace default --as=nora
- k: get pods --as=dan
- k: get pods --as=dora
- k: auth can-i get pods --as=dan
- k: auth can-i get /healthz --as=nora
- k: auth can-i get /metrics --as=nora
- k: auth can-i get /apis/apps --as=nora
- k: auth can-i get /metrics --as=nora --as-group=system:monitoring
- k: auth can-i post /anything
- k: get pods --as=system:anonymous
- k: get deployments --as=system:serviceaccount:$NS:default
---
name: rbac-components
steps:
- k: auth can-i --list --as=system:kube-scheduler
- k: auth can-i --list --as=system:kube-controller-manager
- k: auth can-i --list --as=system:serviceaccount:kube-system:deployment-controller
- k: auth can-i create pods --as=system:kube-controller-manager
- k: auth can-i create pods --as=system:serviceaccount:kube-system:replicaset-controller
- k: auth can-i list pods --as=system:kube-proxy
- k: get rolebindings -n kube-system -o wide
- {look: 'clusterroles/system:(controller:job-controller|node-proxier) clusterrolebindings/system:(node|controller:job-controller)'}
- {make: {SubjectAccessReview: a, spec: {user: x, groups: ["system:masters"], resourceAttributes: {verb: get, resource: pods}}, meta: {name: null}}, by: "create -o jsonpath={.status}"}
- {make: {SubjectAccessReview: a, spec: {user: x, nonResourceAttributes: {verb: get, path: /api}}, meta: {name: null}}, by: "create -o jsonpath={.status}"}
- {make: {SubjectAccessReview: a, spec: {user: "system:kube-scheduler", resourceAttributes: {verb: list, resource: pods}}, meta: {name: null}}, by: "create -o jsonpath={.status}"}
---
name: rbac-validation
steps:
- make: {Role: empty, rules: [{verbs: []}]}
- make: {ClusterRole: $NS, rules: [{verbs: [get], nonResourceURLs: [/a], resources: [pods], apiGroups: [""]}]}
- make: {ClusterRole: $NS, aggregationRule: {}}
- make: {RoleBinding: a, roleRef: {kind: Role, name: "", apiGroup: rbac.authorization.k8s.io}}
- make: {RoleBinding: b, roleRef: {kind: Role, name: a, apiGroup: example.com}}
- make: {RoleBinding: c, roleRef: {kind: Role, name: a}, subjects: [{kind: ServiceAccount, name: a, apiGroup: rbac.authorization.k8s.io}]}
- make: {RoleBinding: d, roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "", apiGroup: v1}]}
- make: {RoleBinding: e, roleRef: {kind: Role, name: a}, subjects: [{kind: user, name: a}]}
- make: {RoleBinding: f, roleRef: {kind: Role, name: a}, subjects: [{kind: Group, name: a, apiGroup: ""}]}
- look: rolebindings
---
name: rbac-controller-loses-its-role
alone: identity
steps:
- k: patch clusterrolebinding system:controller:replicaset-controller --type=merge -p '{"subjects":[]}'
- sleep: 1
- make: {Deployment: web}
- {sleep: 4}
- look: pods events
- k: patch clusterrolebinding system:controller:replicaset-controller --type=merge -p '{"subjects":[{"kind":"ServiceAccount","name":"replicaset-controller","namespace":"kube-system"}]}'
- until: pods status.phase=Running 1
---
name: restored-objects
alone: identity
steps:
- k: delete service kubernetes -n default
- {until: services/kubernetes@default 1, seconds: 20}
- k: get service kubernetes -n default
- k: delete endpoints kubernetes -n default --wait=false
- {until: endpoints/kubernetes@default 1, seconds: 20}
- k: delete configmap extension-apiserver-authentication -n kube-system --wait=false
- {until: configmaps/extension-apiserver-authentication@kube-system 1, seconds: 70}
- k: patch configmap kube-root-ca.crt -p '{"data":{"extra":"a"}}'
- {look: configmaps, omit: data.ca.crt}
- k: patch clusterrole view --type=merge -p '{"rules":[]}'
- sleep: 2
- k: get clusterrole view -o jsonpath={.rules[0].verbs}
- k: delete priorityclass system-node-critical
---
name: node-reads
steps:
- k: create serviceaccount robot
- k: create configmap settings
- make: {Pod: mine, pod: {nodeName: worker-1, serviceAccountName: robot}, container: {envFrom: [{configMapRef: {name: settings}}]}}
- make: {Pod: other, pod: {nodeName: worker-2}}
- until: pods status.phase=Running 2
- k: get pods --as=system:node:worker-1 --as-group=system:nodes
- k: get pods --field-selector=spec.nodeName=worker-1 -o name --as=system:node:worker-1 --as-group=system:nodes
- k: get pod other --as=system:node:worker-1 --as-group=system:nodes
- k: get nodes --as=system:node:worker-1 --as-group=system:nodes
- k: get node worker-2 --as=system:node:worker-1 --as-group=system:nodes
- k: get configmap settings -o name --as=system:node:worker-1 --as-group=system:nodes
- k: get configmaps --as=system:node:worker-1 --as-group=system:nodes
- k: get secrets -A --as=system:node:worker-1 --as-group=system:nodes
- k: delete configmap settings --as=system:node:worker-1 --as-group=system:nodes
- k: get pvc --as=system:node:worker-1 --as-group=system:nodes
- k: get serviceaccount robot -o name --as=system:node:worker-1 --as-group=system:nodes
- k: get serviceaccount default --as=system:node:worker-1 --as-group=system:nodes
- k: get services --as=system:node:worker-1 --as-group=system:nodes
- k: get deployments --as=system:node:worker-1 --as-group=system:nodes
- k: get lease worker-2 -n kube-node-lease --as=system:node:worker-1 --as-group=system:nodes
- k: auth can-i get secret/a --as=system:node:worker-1 --as-group=system:nodes
- k: create token default --as=system:node:worker-1 --as-group=system:nodes
- k: create token robot --as=system:node:worker-1 --as-group=system:nodes
- k: create token robot --bound-object-kind=Pod --bound-object-name=mine --as=system:node:worker-1 --as-group=system:nodes
- k: get pod mine --as=system:node:worker-1
---
name: node-restriction
steps:
- make: {Pod: mine, pod: {nodeName: worker-1}}
- until: pods status.phase=Running 1
- k: label node worker-1 node-role.kubernetes.io/worker= a.k8s.io/b=c --dry-run=server --as=system:node:worker-1 --as-group=system:nodes
- k: label node worker-1 node.kubernetes.io/a=b example.com/a=b --dry-run=server --as=system:node:worker-1 --as-group=system:nodes
- k: patch node worker-1 -p '{"spec":{"taints":[{"key":"a","effect":"PreferNoSchedule"}]}}' --dry-run=server --as=system:node:worker-1 --as-group=system:nodes
- k: delete node worker-1 --as=system:node:worker-1 --as-group=system:nodes
- {make: {Node: $NS}, by: create --as=system:node:worker-1 --as-group=system:nodes}
- k: label pod mine a=b --as=system:node:worker-1 --as-group=system:nodes
- k: patch pod mine --subresource=status -p '{"metadata":{"labels":{"a":"b"}}}' --as=system:node:worker-1 --as-group=system:nodes
- {make: {Pod: plain, pod: {nodeName: worker-1}}, by: create --as=system:node:worker-1 --as-group=system:nodes}
- {make: {Pod: far, meta: &m {annotations: {kubernetes.io/config.mirror: a}}, pod: {nodeName: worker-2}}, by: create --as=system:node:worker-1 --as-group=system:nodes}
- {make: {Pod: ownerless, meta: *m, pod: {nodeName: worker-1}}, by: create --as=system:node:worker-1 --as-group=system:nodes}
- {make: {Pod: secret, meta: *m, pod: {nodeName: worker-1, volumes: [{name: v, secret: {secretName: a}}]}}, by: create --as=system:node:worker-1 --as-group=system:nodes}
- {make: {Lease: worker-9}, by: create --as=system:node:worker-1 --as-group=system:nodes}
---
name: certificate-signers
cleanup: [delete csr -l app=certificate-signers]
steps:
- make:
  - {CertificateSigningRequest: $NS-usage, labels: &l {app: $NS}, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [server auth], request: &jane LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}}
  - {CertificateSigningRequest: $NS-foreign, labels: *l, spec: {signerName: example.com/a, usages: [server auth], request: *jane}}
  - {CertificateSigningRequest: $NS-no-node, labels: *l, spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [client auth, digital signature], request: *jane}}
  - {CertificateSigningRequest: $NS-no-name, labels: *l, spec: {signerName: kubernetes.io/kubelet-serving, usages: [server auth, digital signature], request: &node LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHMU1Ha0NBUUF3TmpFVk1CTUdBMVVFQ2d3TWMzbHpkR1Z0T201dlpHVnpNUjB3R3dZRFZRUUREQlJ6ZVhOMApaVzA2Ym05a1pUcDNiM0pyWlhJdE1UQXFNQVVHQXl0bGNBTWhBRHRxSjd6T3RxUXRZcU9vMENwdkRYTmxNaFYzCkhlSkRwanJBU0tHTFdkb3BvQUF3QlFZREsyVndBMEVBYU1GUjdKem81VFFrUUU5VVZFeFpML1NQZXFDcCtGT0IKcExYdEVLUGlTVktFbktqM2tmck9wM0did2VTUHBwMm9hSlBlcHNuNXZHVWNXUFJjcGhpS0FRPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}}
  - {CertificateSigningRequest: $NS-serving, labels: *l, spec: {signerName: kubernetes.io/kubelet-serving, usages: [server auth, digital signature], expirationSeconds: 600, request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIY01JR1BBZ0VBTURZeEZUQVRCZ05WQkFvTURITjVjM1JsYlRwdWIyUmxjekVkTUJzR0ExVUVBd3dVYzNsegpkR1Z0T201dlpHVTZkMjl5YTJWeUxURXdLakFGQmdNclpYQURJUUE3YWllOHpyYWtMV0tqcU5BcWJ3MXpaVElWCmR4M2lRNlk2d0VpaGkxbmFLYUFtTUNRR0NTcUdTSWIzRFFFSkRqRVhNQlV3RXdZRFZSMFJCQXd3Q29JSWQyOXkKYTJWeUxURXdCUVlESzJWd0EwRUE2MldUOTRyMDkrM1pkUG12OUplYlF1ZzZCOWI2bVc2dkd0Y0d0RVFHalNnRgphWGpQNkhZakJlaG1pbDNadHlsOURCZ251OXlQSU03QjJmWW8yWGFyQ2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K}}
  - {CertificateSigningRequest: $NS-automatic, labels: *l, spec: &kubelet {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [client auth, digital signature], request: *node}}
- {make: {CertificateSigningRequest: $NS-waits, labels: *l, spec: *kubelet}, by: create --as=system:node:worker-1 --as-group=system:nodes}
- {make: {CertificateSigningRequest: $NS-other, labels: *l, spec: *kubelet}, by: create --as=system:node:worker-2 --as-group=system:nodes}
- k: certificate approve $NS-usage $NS-foreign $NS-no-node $NS-no-name $NS-serving
- look: certificatesigningrequests
- k: get csr -l app=$NS
- k: describe csr $NS-serving
- k: certificate approve $NS-serving
- k: certificate deny $NS-serving
- k: certificate approve $NS-absent
- k: certificate approve
---
name: certificate-rules
cleanup: [delete csr -l app=certificate-rules, delete clusterrole certificate-rules, delete clusterrolebinding certificate-rules]
steps:
- make: {CertificateSigningRequest: $NS, labels: &l {app: $NS}, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], username: bob, request: &jane LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}}
- make: {CertificateSigningRequest: $NS-a, labels: *l, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHbU1Gb0NBUUF3SnpFWE1CVUdBMVVFQ2d3T2MzbHpkR1Z0T20xaGMzUmxjbk14RERBS0JnTlZCQU1NQTJWMgpaVEFxTUFVR0F5dGxjQU1oQUR0cUo3ek90cVF0WXFPbzBDcHZEWE5sTWhWM0hlSkRwanJBU0tHTFdkb3BvQUF3CkJRWURLMlZ3QTBFQVRPc21mU1JLNllFVnI1Qy8ycnc0VmllZ3J6aEV6WkFxM3k0QTk0QTBHSmlDRThkd3JPNzkKanFIaUJzdDhlQmlYMzEvUVNUTkVsbEhkZE11WDdtV2JEdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=}}
- {make: {CertificateSigningRequest: $NS-b, labels: *l, spec: {signerName: example.com/a, usages: [client auth], request: YQ==}}}
- make: {CertificateSigningRequest: $NS-c, labels: *l, spec: {signerName: mine, expirationSeconds: 60, request: *jane}}
- make: {CertificateSigningRequest: $NS-d, labels: *l, spec: {signerName: kubernetes.io/legacy-unknown, usages: [any, any], request: *jane}}
- make: {CertificateSigningRequest: $NS-e, labels: *l, spec: {usages: [flying], request: *jane}}
- make: {CertificateSigningRequest: $NS-f, labels: *l, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: "not base64"}}
- k: patch csr $NS -p '{"spec":{"expirationSeconds":700}}'
- k: patch csr $NS --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"Approved","status":"True"}]}}'
- k: get csr $NS -o jsonpath={.spec.groups}{.spec.username}{.status}
- make: {ClusterRole: $NS, rules: [{apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests, certificatesigningrequests/approval], verbs: [get, update]}]}
- k: create clusterrolebinding $NS --clusterrole=$NS --user=anna
- sleep: 1
- k: certificate approve $NS --as=anna
- k: patch clusterrole $NS --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":["certificates.k8s.io"],"resources":["signers"],"resourceNames":["kubernetes.io/*"],"verbs":["approve"]}}]'
- sleep: 1
- k: certificate approve $NS --as=anna
- look: certificatesigningrequests
- k: patch csr $NS --subresource=status --type=merge -p '{"status":{"certificate":null}}'
---
name: token-secrets
steps:
- k: create serviceaccount robot
- make: {Secret: orphan, type: &t kubernetes.io/service-account-token, meta: {annotations: {kubernetes.io/service-account.name: absent}}}
- make: {Secret: stale, type: *t, meta: {annotations: {kubernetes.io/service-account.name: robot, kubernetes.io/service-account.uid: "1"}}}
- make: {Secret: nameless, type: *t}
- make: {Secret: token, type: *t, meta: {annotations: {kubernetes.io/service-account.name: robot}}, stringData: {extra: a}}
- look: secrets
- k: patch secret token --type=merge -p '{"data":{"token":null}}'
- look: secrets
- k: patch serviceaccount robot -p '{"secrets":[{"name":"token"}]}'
- k: delete secret token
- look: serviceaccounts
- k: create token robot --duration=1m
- k: create token robot --bound-object-kind=Secret --bound-object-name=absent
- make: {Pod: web}
- k: create token robot --bound-object-kind=Pod --bound-object-name=web
- k: create token default --bound-object-kind=Pod --bound-object-name=web --bound-object-uid=1
- {make: {TokenReview: a, spec: {token: nonsense}}, by: "create -o jsonpath={.status}"}
- make: {Pod: lost, pod: {serviceAccountName: absent}}
- make: {Pod: old, pod: {serviceAccount: robot}}
- k: get pod old -o jsonpath={.spec.serviceAccountName}
---
name: rbac-subresources
steps:
- make: {Deployment: web}
- make: {Pod: solo}
- make:
    Role: narrow
    rules:
    - {apiGroups: [apps], resources: [deployments, deployments/scale], verbs: [get]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list, delete]}
- k: create rolebinding narrow --role=narrow --group=team
- k: create rolebinding accounts --clusterrole=view --group=system:serviceaccounts:$NS
- until: pods status.phase=Running 2
- k: scale deployment web --replicas=2 --as=tom --as-group=team
- k: logs solo --as=tom --as-group=team
- k: exec solo --as=tom --as-group=team -- ls
- k: get pods -A --as=tom --as-group=team
- k: get pod solo -o name --as=tom
- k: get all -o name --as=tom --as-group=team
- k: describe pod solo --as=tom --as-group=team
  omit: ^(Container|Image) ID  # a kubelet writes them
- k: get --raw /metrics --as=tom
- k: get --raw /healthz --as=system:anonymous
- k: get --raw /apis --as=system:anonymous
- {make: {ConfigMap: a}, by: apply --server-side --as=tom}
- k: get configmaps -o name --as=system:serviceaccount:$NS:anybody
- k: get configmaps -o name --as=system:serviceaccount:other:anybody
- k: auth whoami --as=system:serviceaccount:$NS:anybody
- k: auth whoami --as=tom --as-group=team
- k: auth can-i '*' '*' --as=tom --as-group=system:masters
- k: auth can-i --list --as=system:node:worker-1 --as-group=system:nodes
---
name: rbac-create-by-apply
steps:
- make: {Role: patcher, rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, patch]}, {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, update]}]}
- k: create rolebinding patcher --role=patcher --user=pat
- k: create configmap old
- sleep: 1
- {make: {ConfigMap: old, data: {a: b}}, by: apply --server-side --as=pat}
- {make: {ConfigMap: new}, by: apply --server-side --as=pat}
- {make: {Lease: new}, by: replace --as=pat}
- {make: {ConfigMap: owned, meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: old, uid: $(uid configmaps/old)}]}}}
- k: get configmaps -o name
- k: get leases -o name
---
name: rbac-reviews
steps:
- k: create rolebinding viewer --clusterrole=view --user=vera
- k: create rolebinding boss --clusterrole=admin --user=ada
- sleep: 1
- {make: {LocalSubjectAccessReview: a, meta: &m {name: null}, spec: {user: vera, resourceAttributes: {verb: get, resource: pods, namespace: $NS}}}, by: "create --as=ada -o jsonpath={.status}"}
- {make: {LocalSubjectAccessReview: a, meta: *m, spec: {user: vera, resourceAttributes: {verb: get, resource: pods}}}, by: "create --as=ada -o jsonpath={.status}"}
- {make: {LocalSubjectAccessReview: a, meta: *m, spec: {user: vera, resourceAttributes: {verb: get, resource: secrets, namespace: default}}}, by: "create --as=ada -o jsonpath={.status}"}
- {make: {LocalSubjectAccessReview: a, meta: *m, spec: {user: vera, nonResourceAttributes: {verb: get, path: /api}}}, by: "create --as=ada -o jsonpath={.status}"}
- {make: {SubjectAccessReview: a, meta: *m, spec: {resourceAttributes: {verb: get, resource: pods}}}, by: "create -o jsonpath={.status}"}
- {make: {SubjectAccessReview: a, meta: *m, spec: {user: vera}}, by: "create -o jsonpath={.status}"}
- {make: {SubjectAccessReview: a, meta: *m, spec: {user: vera, resourceAttributes: {verb: get, resource: pods}}}, by: "create --as=ada -o jsonpath={.status}"}
- k: create rolebinding more --clusterrole=edit --user=vera --as=ada
- k: create rolebinding too-much --clusterrole=system:node-bootstrapper --user=vera --as=ada
- k: create quota mine --hard=pods=1 --as=ada
- k: delete namespace $NS --as=ada
---
name: account-of-a-pod
steps:
- make:
  - {ServiceAccount: robot, automountServiceAccountToken: false, imagePullSecrets: [{name: login}]}
  - {ServiceAccount: strict, meta: {annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}, secrets: [{name: allowed}]}
- sleep: 1
- make: {Pod: plain, pod: {serviceAccountName: robot}}
- make: {Pod: asks, pod: {serviceAccountName: robot, automountServiceAccountToken: true}}
- k: get pods -o jsonpath={.items[*].spec.imagePullSecrets}{.items[*].spec.volumes[*].name}
- make: {Pod: volume, pod: {serviceAccountName: strict, volumes: [{name: v, secret: {secretName: other}}]}}
- make: {Pod: variable, pod: {serviceAccountName: strict}, container: {env: [{name: A, valueFrom: {secretKeyRef: {name: other, key: a}}}]}}
- make: {Pod: all, pod: {serviceAccountName: strict}, container: {envFrom: [{secretRef: {name: other}}]}}
- make: {Pod: pull, pod: {serviceAccountName: strict, imagePullSecrets: [{name: other}]}}
- make: {Deployment: web, pod: {serviceAccountName: absent}}
- {look: events, only: FailedCreate}
- k: create serviceaccount absent
- {until: pods/web-.* 1, seconds: 40}
