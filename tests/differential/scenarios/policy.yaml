name: quota-pods
steps:
- k: create quota small --hard=pods=2,count/deployments.apps=1,configmaps=2
- until: resourcequotas status.used.pods=0 1
- make: {Deployment: web, spec: {replicas: 3}}
- until: deployments status.availableReplicas=2 1
- look: resourcequotas deployments replicasets
- {look: events, only: FailedCreate}
- k: create deployment second --image=nginx:1.27
- k: get quota
- k: describe quota small
---
name: quota-on-update
steps:
- k: create quota ports --hard=services.nodeports=0,requests.storage=1Gi
- until: resourcequotas status.used.services.nodeports=0 1
- k: create service nodeport outer --tcp=80
- k: create service clusterip inner --tcp=80
- k: patch service inner -p '{"spec":{"type":"NodePort"}}'
- look: resourcequotas
---
name: limit-range
steps:
- make: {LimitRange: box, spec: {limits: [{type: Container, default: {cpu: 20m}, defaultRequest: {cpu: 10m}, max: {cpu: 50m, memory: 64Mi}}]}}
- sleep: 1
- make: [{Pod: bare}, {Pod: greedy, container: {resources: {limits: {cpu: "1"}}}}, {Pod: odd, container: {resources: {requests: {cpu: 30m}}}}]
- until: pods status.phase=Running 1
- look: pods limitranges
- k: describe limitrange box
- k: describe namespace $NS
---
name: budget-status
steps:
- make:
  - {Deployment: web, spec: {replicas: 3}}
  - {Pod: bare, labels: {app: bare}}
- until: pods status.phase=Running 4
- make:
  - {PodDisruptionBudget: half, spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}}
  - {PodDisruptionBudget: empty, spec: {minAvailable: 1, selector: {matchLabels: {app: none}}}}
  - {PodDisruptionBudget: bare, spec: {maxUnavailable: 1, selector: {matchLabels: {app: bare}}}}
- look: poddisruptionbudgets
- {look: events, only: ^PodDisruption}
- k: get pdb
- k: describe pdb half
---
name: drain
alone: nodes
cleanup: [uncordon worker-1]
steps:
- make:
  - {DaemonSet: agent}
  - {Pod: bare, pod: {nodeName: worker-1}}
  - {StatefulSet: db, spec: {replicas: 1}, pod: {nodeSelector: {kubernetes.io/hostname: worker-1}}}
  - {PodDisruptionBudget: db, spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}}
- until: pods status.phase=Running 5
- {k: drain worker-1 --pod-selector=app, omit: unable to drain}
- {k: drain worker-1 --pod-selector=app=db --timeout=4s, unique: true}
- {look: nodes/worker-1, only: spec.(taints|unsch)}
- k: delete pdb db
- k: drain worker-1 --pod-selector=app --ignore-daemonsets --force
- {look: pods/db-0, only: status}
- k: get nodes
- k: uncordon worker-1
- until: statefulsets status.readyReplicas=1 1
---
name: admission-policy
cleanup: ["delete validatingadmissionpolicy,validatingadmissionpolicybinding admission-policy"]
steps:
- make:
  - ValidatingAdmissionPolicy: $NS
    spec:
      matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments, deployments/scale]}]}
      validations: [{expression: "!has(object.spec.replicas) || object.spec.replicas <= 2", messageExpression: "'too many: ' + string(object.spec.replicas)"}]
  - ValidatingAdmissionPolicyBinding: $NS
    spec: {policyName: $NS, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $NS}}}}
- sleep: 4
- k: create deployment big --image=nginx:1.27 --replicas=3
- k: create deployment web --image=nginx:1.27
- k: patch deployment web -p '{"spec":{"replicas":4}}'
- k: scale deployment web --replicas=5
- {look: validatingadmissionpolicies, only: status}
---
name: certificate-request
cleanup: [delete csr certificate-request-yes certificate-request-no]
steps:
- make:
  - {CertificateSigningRequest: $NS-yes, spec: &s {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], expirationSeconds: 86400, request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISU1IRUNBUUF3RHpFTk1Bc0dBMVVFQXd3RWFtRnVaVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSApBMElBQkE1UXZMUE5tQllUeE8rKzhXTXBrK09nMTBSbEFUdkFyRUtXT3N2cjk2dkFrdTRKRUIrVWV6ck5ZWUl2CmNwZ3I5YXduejZoTHM4ZDFxOTJpdzcyaWViQ2dBREFLQmdncWhrak9QUVFEQWdOSEFEQkVBaUJubUVkK2pCZE8KWnEvbVViTmhkRWVYNmZ1dlk1OWRFZzJxZlM1NjkreGl1UUlnWHcwMXRwYVFnMGZPYkFGeWozUVlhNVc3dmQ0agp1a3V0YzlNbE1aQUZzNDA9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=}}
  - {CertificateSigningRequest: $NS-no, spec: *s}
- k: certificate approve $NS-yes
- k: certificate deny $NS-no
- look: certificatesigningrequests
- k: get csr $NS-yes $NS-no
---
name: rbac-escalation
steps:
- k: create role editor --verb=create,get --resource=roles,rolebindings
- k: create rolebinding editor --role=editor --user=jane
- sleep: 1
- k: get pods --as=jane
- k: create role reader --verb=get --resource=secrets --as=jane
- k: create rolebinding boss --clusterrole=cluster-admin --user=jane --as=jane
- k: auth can-i delete pods --as=jane
---
name: pod-security
steps:
- k: label namespace $NS pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted
- sleep: 1
- make: {Pod: plain}
- make: {Pod: root, container: {securityContext: {privileged: true}}, pod: {hostNetwork: true}}
- make: {Deployment: web, pod: {hostPID: true}}
- {look: deployments, only: status}
- k: label namespace $NS pod-security.kubernetes.io/enforce=restricted --overwrite
- k: label namespace $NS pod-security.kubernetes.io/enforce=strict --overwrite
---
name: quota-scopes
steps:
- k: create quota best-effort --hard=pods=1 --scopes=BestEffort
- k: create quota others --hard=requests.cpu=50m --scopes=NotBestEffort
- until: resourcequotas status.hard.pods=1 1
- sleep: 1
- make: [{Pod: one}, {Pod: two}]
- make: {Pod: small, container: {resources: {requests: {cpu: 30m}}}}
- make: {Pod: large, container: {resources: {requests: {cpu: 30m}}}}
- make: {Pod: vague, container: {resources: {requests: {memory: 1Mi}}}}
- look: resourcequotas
---
name: quota-after-completion
steps:
- k: create quota small --hard=pods=1,count/pods=5
- until: resourcequotas status.used.pods=0 1
- make: {Pod: done, run: exit 0}
- until: pods status.phase=Succeeded 1
- look: resourcequotas
- make: {Pod: next}
- k: get quota
---
name: immutable-data
steps:
- make: [{ConfigMap: fixed, immutable: true, data: {a: "1"}}, {Secret: fixed, immutable: true, stringData: {a: "1"}}]
- k: patch configmap fixed -p '{"data":{"a":"2"}}'
- k: patch configmap fixed -p '{"immutable":false}'
- k: patch secret fixed -p '{"stringData":{"a":"2"}}'
- k: patch secret fixed -p '{"type":"example.com/other"}'
- k: label configmap fixed still=possible
- make: {Secret: tls, type: kubernetes.io/tls, stringData: {tls.crt: x}}
- make: {ConfigMap: keys, data: {"a b": "1"}}
---
name: service-account-token
steps:
- k: create serviceaccount robot
- make: {Secret: token, type: kubernetes.io/service-account-token, meta: {annotations: {kubernetes.io/service-account.name: robot}}}
- look: secrets
- k: delete serviceaccount robot
- {until: secrets 0, seconds: 20}
- k: create token robot
---
name: rbac-aggregation
cleanup: [delete clusterrole rbac-aggregation rbac-aggregation-part]
steps:
- make:
  - {ClusterRole: $NS, aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: $NS}}]}}
  - {ClusterRole: $NS-part, labels: {part-of: $NS}, rules: [{apiGroups: [""], resources: [pods], verbs: [list]}]}
- k: create rolebinding reader --clusterrole=$NS --user=jane
- look: clusterroles
- k: auth can-i list pods --as=jane
- k: auth can-i get pods --as=jane
- k: patch rolebinding reader -p '{"roleRef":{"name":"admin"}}'
  differs: The error shows the value with the field names of JSON, not with those of Go.
  lines: cannot change roleRef$
---
name: rbac-built-in-roles
steps:
- k: create rolebinding viewer --clusterrole=view --user=vera
- k: create rolebinding editor --clusterrole=edit --user=eddie
- sleep: 1
- k: auth can-i get secrets --as=vera
- k: auth can-i get pods --subresource=log --as=vera
- k: auth can-i create rolebindings --as=eddie
- k: auth can-i create pods --subresource=exec --as=eddie
- k: auth can-i update resourcequotas --as=eddie
- k: get nodes --as=eddie
- k: auth can-i --list --as=vera
---
name: node-authorizer
steps:
- k: create secret generic login --from-literal=a=b
- k: get secret login --as=system:node:worker-1 --as-group=system:nodes
- make: {Pod: user, pod: {nodeName: worker-1, volumes: [{name: v, secret: {secretName: login}}]}}
- until: pods status.phase=Running 1
- k: get secret login --as=system:node:worker-1 --as-group=system:nodes
- k: get secret login --as=system:node:worker-2 --as-group=system:nodes
- k: delete pod user --as=system:node:worker-2 --as-group=system:nodes
- k: label node worker-1 node-restriction.kubernetes.io/a=b --as=system:node:worker-1 --as-group=system:nodes
---
name: webhook-unreachable
cleanup: [delete validatingwebhookconfiguration webhook-unreachable]
steps:
- make:
    ValidatingWebhookConfiguration: $NS
    webhooks:
    - name: check.example.com
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: {service: {namespace: $NS, name: absent}}
      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $NS}}
      rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
- sleep: 3
- k: create secret generic login
- k: create configmap settings
- k: patch validatingwebhookconfiguration $NS --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
- sleep: 3
- k: create secret generic login
- look: validatingwebhookconfigurations
