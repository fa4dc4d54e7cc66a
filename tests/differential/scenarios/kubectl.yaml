# What kubectl itself does: its flags, its output and its errors.
name: kubectl-generators
steps:
- k: create deployment web --image=nginx:1.27 --image=busybox --port=80 -r 2 --dry-run=client -o yaml
- k: create job once --image=busybox --dry-run=client -o yaml -- echo hi
- k: create cronjob tick --image=busybox --schedule='* * * * *' --dry-run=client -o yaml
- k: create configmap a --from-literal=a='<b>' --append-hash --dry-run=client -o yaml
- k: create secret generic a --from-literal=a=b --append-hash --dry-run=client -o yaml
- k: create secret generic a --dry-run=client -o yaml
- k: create secret docker-registry a --docker-username=u --docker-password=p --dry-run=client -o yaml
- k: create secret tls a
- k: create configmap a --from-literal=a=1 --from-literal=a=2
- k: create configmap a --from-literal=a
- k: create configmap a --from-literal='a b=1'
- k: create role r --verb=get,list,fly --resource=deploy/scale,pods,jobs.batch --dry-run=client -o yaml
- k: create role r --verb='*' --resource='*.apps' --resource-name=a --dry-run=client -o yaml
- k: create clusterrole r --verb=get --non-resource-url=/logs --dry-run=client -o yaml
- k: create clusterrole r --aggregation-rule=a=b --dry-run=client -o yaml
- k: create rolebinding b --role=r --user=a --group=g --serviceaccount=x:y --dry-run=client -o yaml
- k: create clusterrolebinding b --clusterrole=view --dry-run=client -o yaml
- k: create ingress i --rule='a.b/c*=web:80,tls=key' --default-backend=web:http --annotation=a=b --class=c --dry-run=client -o yaml
- k: create service nodeport s --tcp=80:8080 --node-port=30080 --dry-run=client -o yaml
- k: create service clusterip s --clusterip=None --dry-run=client -o yaml
- k: create service externalname s --external-name=a.b --dry-run=client -o yaml
- k: create quota q --hard=cpu=1 --scopes=Terminating --dry-run=client -o yaml
- k: create pdb p --selector=a=b --min-available=1 --dry-run=client -o yaml
- k: create priorityclass p --value=1 --dry-run=client -o yaml
- k: create namespace n --dry-run=client -o yaml
- k: create serviceaccount s --save-config -o jsonpath={.metadata.name}
- k: run p --image=nginx --annotations=a=b --privileged --env=A=1 --port=80 --expose --dry-run=client -o yaml
- k: create configmap a --dry-run=server -o name
- k: create deployment a --image=a --schedule=b
- k: create pod a
- k: create deployment --image=a
- k: create configmap a --validate=maybe
- k: create configmap a -o wide
---
name: kubectl-create-errors
steps:
- k: create deployment A --image=nginx
- k: create job A --image=nginx
- k: create cronjob A --image=nginx --schedule=@daily
- k: create serviceaccount A
- k: create secret generic A
- k: create secret docker-registry A --docker-username=u --docker-password=p
- k: create quota A
- k: create pdb a --selector=a=b --min-available=200%
- k: create ingress A --rule=a.b/=web:80
- k: create service clusterip a --tcp=80:99999
- k: create namespace A
- k: create clusterrolebinding cluster-admin --clusterrole=view
- k: create clusterrole view --verb=get --resource=pods
- k: create token nobody
- k: create token default --bound-object-name=a
- k: run A --image=nginx
- k: run a --image=nginx -t
- {make: [{ConfigMap: A}, {ConfigMap: B}, {ConfigMap: c}]}
- {make: {ConfigMap: c}}
- {make: {ConfigMap: d, meta: {namespace: other}}}
- {make: {ConfigMap: absent}, by: replace}
- {make: [{ConfigMap: absent}, {ConfigMap: c}], by: delete}
- {make: {ConfigMap: absent}, by: delete --ignore-not-found, fails: true}
- {make: {ConfigMap: absent}, by: get}
---
name: kubectl-apply
steps:
- {make: {Deployment: web, spec: {replicas: 0}, container: {env: [{name: A, value: a}, {name: B, value: b}]}}, by: apply}
- k: apply view-last-applied deployment/web
- {make: {Deployment: web, spec: {replicas: 0}, container: {env: [{name: A, value: a}, {name: B, value: b}]}}, by: apply --dry-run=client}
- {make: {Deployment: web, spec: {replicas: 0}, container: {env: [{name: C, value: c}, {name: A, value: a}]}}, by: apply --dry-run=client}
- {make: {Deployment: web, spec: {replicas: 0}, container: {env: [{name: C, value: c}, {name: A, value: a}]}}, by: apply --dry-run=server}
- {make: {Deployment: web, spec: {replicas: 0}, container: {env: [{name: C, value: c}, {name: A, value: a}]}}, by: apply}
- k: get deployment web -o jsonpath={..env}
- {make: {Deployment: web, spec: {replicas: 0, strategy: {type: Recreate}}}, by: apply}
- k: get deployment web -o jsonpath={.spec.strategy}
- {make: {Secret: s, stringData: {a: b}}, by: apply}
- {make: {Secret: s, stringData: {a: b}}, by: apply}
- {make: {ConfigMap: fixed, immutable: true, data: {a: "1"}}, by: apply}
- {make: {ConfigMap: fixed, immutable: true, data: {a: "2"}}, by: apply}
- {make: [{ConfigMap: fixed, immutable: true, data: {a: "2"}}, {ConfigMap: B}], by: apply}
- {make: {ConfigMap: fixed, immutable: true, data: {a: "2"}}, by: apply --force}
- {make: {ConfigMap: fixed, immutable: true, data: {a: "3"}}, by: replace --force}
- {make: {ConfigMap: fixed}, by: apply --as=nobody}
- {make: [{ConfigMap: one, labels: {set: a}}, {ConfigMap: two, labels: {set: a}}], by: apply}
- {make: [{ConfigMap: one, labels: {set: a}}, {ConfigMap: other}], by: apply --prune -l set=a --prune-allowlist=core/v1/ConfigMap}
- {make: {ConfigMap: one}, by: apply --prune}
- {make: {ConfigMap: one, data: {a: "1"}}, by: apply --server-side}
- {make: {ConfigMap: one, data: {a: "2"}}, by: apply --server-side --field-manager=other}
- {make: {ConfigMap: one, data: {a: "2"}}, by: apply --server-side --field-manager=other --force-conflicts}
- {make: {ConfigMap: one}, by: apply --force-conflicts}
- k: get configmaps -o name
---
name: kubectl-selecting
steps:
- make: [{ConfigMap: a9, labels: {x: "1"}, data: {size: 1Gi}}, {ConfigMap: a10, labels: {x: "2"}, data: {size: 20Mi}}]
- k: label configmaps -l x x=3
- k: label configmaps -l y y=3
- k: label configmap a9 x=1
- k: label configmap a9 y-
- k: label configmap a9 'y=a b'
- k: label configmap a9 y=1 --dry-run=client
- k: label configmap a9 y=1 --dry-run=server -o jsonpath={.metadata.labels}
- k: label configmap a9 --list
- k: label configmaps --field-selector=metadata.name=a10 x-
- k: label y=1 configmap a9
- k: annotate configmap a9 a=1 b=2
- k: annotate configmap a9 a=1
- k: annotate configmap a9 a=2
- k: annotate configmap a9 c-
- k: scale deployments -l none --replicas=1
- k: rollout restart deployment
- k: rollout status deployment -l none
- k: wait pods -l none --for=condition=Ready
- k: wait pods -l none --for=delete
- k: wait pod/none --for=delete
- k: wait configmap/none --for=create --timeout=1s
- k: wait configmap/a9 --for=condition=Ready --timeout=1s
- k: set image deployments -l none a=b
- k: get configmap none --ignore-not-found
- k: get configmap none a9 --show-kind
- k: get configmap none other -o yaml
- k: get secrets -o name
- k: get configmaps a9 a10 --sort-by=.data.size -o jsonpath={.items[*].metadata.name}
- k: get configmaps a10 a9 --sort-by=.metadata.name -o jsonpath={.items[*].metadata.name}
- k: get configmaps --sort-by=.nothing
- k: get configmaps a9 a10 -o go-template='{{range $i, $e := .items}}{{if eq $e.metadata.name "a9"}}{{$i}} {{len .data}} {{else}}{{printf "%-5s|%q" .kind (index .data "size")}} {{end}}{{.none}} {{.data}}{{"\n"}}{{end}}'
- k: get configmap a9 -o jsonpath-as-json={.data}
- k: get configmap a9 --template={{.kind}}
- k: get configmap a9 -o table
- k: get configmaps a9 -A
- k: get configmaps a9 -l x
- k: get configmaps --no-headers=maybe
- k: get configmaps --context=none
- k: delete configmap a9 --dry-run=client
- k: delete configmap a9 --dry-run=server -o name
- k: delete configmap none other
- k: delete configmaps
- k: delete configmaps -l none
- k: delete configmaps --field-selector=metadata.name=a10
---
name: kubectl-changing
steps:
- make: {Deployment: web, spec: {replicas: 1}, container: {ports: [{containerPort: 53, protocol: UDP}, {containerPort: 80}]}}
- until: deployments status.availableReplicas=1 1
- k: 'patch deployment web -p "spec: {minReadySeconds: 1}"'
- k: 'patch deployment web -p "spec: {minReadySeconds: 2}" --dry-run=client'
- k: 'patch deployment web -p "spec: {minReadySeconds: 2}" --dry-run=server'
- k: 'patch deployment web --type=json -p "[{op: remove, path: /spec/none}]"'
- k: patch deployment web --type=other -p '{}'
- k: patch deployment web -p '{"spec":'
- k: patch deployment web --subresource=scale --type=merge -p '{"spec":{"replicas":1}}'
- k: get deployment web --subresource=scale -o jsonpath={.kind}{.spec}
- k: get deployment web --subresource=scale
- k: scale deployment web --replicas=3 --dry-run=client
- k: scale deployment web --replicas=3 --dry-run=server
- k: scale deployment web none --replicas=1
- k: set image deployment/web app=nginx:1.28 --dry-run=client
- k: set image deployment/web app=nginx:1.28 none=a --dry-run=client -o name
- k: set image configmap/kube-root-ca.crt a=b
- k: set env deployment/web -e B=1 A=2 --dry-run=client -o jsonpath={..env}
- k: set resources deployment/web -c none --limits=cpu=1
- k: set serviceaccount deployment/web other --dry-run=server
- k: create cronjob tick --image=busybox --schedule=@yearly
- k: set image cronjob/tick tick=alpine
- k: create rolebinding b --clusterrole=view --user=a
- k: set subject rolebinding b --user=a --group=g
- k: get rolebinding b -o jsonpath={.subjects}
- k: expose deployment web --labels=a=b --session-affinity=ClientIP --dry-run=client -o yaml
- k: expose deployment web --port=53 --name=dns --dry-run=client -o jsonpath={.spec.ports}
- k: expose cronjob tick --port=80
- k: autoscale deployment web --max=3 --cpu=50% --dry-run=client -o yaml
- k: set image deployment/web app=nginx:1.28
- k: annotate deployment web kubernetes.io/change-cause=newer
- {k: rollout status deployment/web, tail: 1}
- k: rollout status deployment/web --revision=1
- k: rollout history deployment/web
- k: rollout history deployment/web --revision=2
- k: rollout undo deployment/web --dry-run=client
- k: rollout undo deployment/web --to-revision=2
- k: rollout undo deployment/web --to-revision=9
- k: rollout history cronjob/tick
- k: rollout undo cronjob/tick
- k: rollout status cronjob/tick
- k: rollout pause cronjob/tick
- k: cordon worker-1 --dry-run=client
- k: taint node worker-1 a=b:NoSchedule --dry-run=client
- k: taint node worker-1 a=b:NoSchedule --overwrite --dry-run=server
- k: taint node worker-1 a=b
- k: taint node worker-1 a-
- k: drain worker-1 --pod-selector=none --dry-run=client
---
name: kubectl-set-history
steps:
- make: {StatefulSet: db, spec: {replicas: 1}}
- until: statefulsets status.readyReplicas=1 1
- k: rollout undo statefulset/db
- k: set image statefulset/db app=nginx:1.28
- until: controllerrevisions 2
- k: rollout history statefulset/db
- k: rollout history statefulset/db --revision=1
- k: rollout undo statefulset/db --to-revision=2
- k: rollout undo statefulset/db --dry-run=client
- k: rollout undo statefulset/db --to-revision=7
- k: rollout pause statefulset/db
---
name: kubectl-delete-waits
steps:
- make: [{Pod: a}, {ConfigMap: held, meta: {finalizers: [example.com/hold]}}]
- until: pods status.phase=Running 1
- k: delete pod a
- k: get pods
- k: delete configmap held --timeout=2s
- k: patch configmap held -p '{"metadata":{"finalizers":null}}'
- k: get configmap held
---
name: kubectl-asking
steps:
- k: auth can-i --list --no-headers --as=nobody
- k: auth can-i fly pods
- k: auth can-i get pods --subresource=log --as=nobody
- k: auth can-i get unknown
- k: auth can-i list nodes -A
- k: api-resources --api-group=batch -o wide
- k: api-resources --api-group=apps --verbs=list --categories=all --sort-by=kind -o name
- k: explain pod.spec.dnsConfig --recursive
- k: explain deployments.apps.spec.paused
- k: explain hpa.spec.maxReplicas --api-version=autoscaling/v2
- k: explain nothing
---
name: kubectl-describe-more
steps:
- make:
  - Pod: p
    pod:
      schedulingGates: [{name: hold}]
      volumes:
      - {name: a, nfs: {server: s, path: /p}}
      - {name: b, downwardAPI: {items: [{path: l, fieldRef: {fieldPath: metadata.labels}}]}}
      - {name: c, csi: {driver: d.example.com, volumeAttributes: {a: b}}}
      - {name: e, projected: {sources: [{secret: {name: s, optional: true}}]}}
      - {name: f, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], storageClassName: none, resources: {requests: {storage: 1Gi}}}}}}
    container:
      ports: [{name: http, containerPort: 80}]
      resources: {limits: {cpu: 500m}, requests: {memory: 64Mi}}
      env:
      - {name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
      - {name: B, valueFrom: {resourceFieldRef: {resource: requests.memory, divisor: 1Mi}}}
      - {name: C, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
  - {IngressClass: $NS, spec: {controller: example.com/c, parameters: {apiGroup: example.com, kind: P, name: p}}}
  - {Lease: l, spec: {holderIdentity: me}}
  differs: The simulation warns that nothing acts on NFS and CSI volumes.
  lines: this cluster stores
- k: describe pod p
- k: describe ingressclass $NS
- {k: describe lease l, omit: Resource Version}
cleanup: [delete ingressclass $NS]
---
name: kubectl-describe-kinds
steps:
- make:
  - {Service: web, spec: {type: LoadBalancer, selector: {app: none}, externalIPs: [192.0.2.1], externalTrafficPolicy: Local, loadBalancerSourceRanges: [192.0.2.0/24], ports: [{name: http, port: 80, targetPort: web}]}}
  - {Service: alias, spec: {type: ExternalName, externalName: example.com}}
  - {Deployment: web, spec: {replicas: 0, strategy: {type: Recreate}}, pod: {priorityClassName: system-node-critical, initContainers: [{name: setup, image: busybox, restartPolicy: Always}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {a: b}}}]}, container: {volumeMounts: [], securityContext: {seccompProfile: {type: RuntimeDefault}}}}
  - {StatefulSet: db, spec: {replicas: 0, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
  - {Job: later, spec: {suspend: true, completions: 2, completionMode: Indexed, activeDeadlineSeconds: 60, ttlSecondsAfterFinished: 600}}
  - {CronJob: tick, spec: {schedule: "@yearly", timeZone: Europe/Berlin, startingDeadlineSeconds: 10}}
  - {ConfigMap: settings, data: {a: "1\n2\n", b: ""}, binaryData: {c: AAE=}}
  - {Secret: login, stringData: {a: "1"}}
  - {ServiceAccount: robot, imagePullSecrets: [{name: login}, {name: none}]}
  - {LimitRange: small, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
  - {ResourceQuota: few, spec: {hard: {pods: "5"}, scopes: [NotTerminating]}}
  - {PodDisruptionBudget: web, spec: {maxUnavailable: 1, selector: {matchLabels: {app: none}}}}
  - {NetworkPolicy: web, spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.1/32]}}, {namespaceSelector: {}, podSelector: {matchLabels: {a: b}}}], ports: [{port: 80, endPort: 90}]}], egress: [{}]}}
  - {Ingress: web, spec: {ingressClassName: none, tls: [{hosts: [a.b], secretName: login}], defaultBackend: {service: {name: none, port: {number: 80}}}, rules: [{host: a.b, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}}]}}
  - {Role: r, rules: [{apiGroups: ["", apps], resources: [pods, deployments], resourceNames: [a], verbs: [get, list]}]}
  - {RoleBinding: b, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: robot}, {kind: Group, name: g}]}
- sleep: 3
- k: describe service web alias
- k: describe deployment web
- k: describe statefulset db
- k: describe job later
- k: describe cronjob tick
- k: describe configmap settings
- k: describe secret login
- k: describe serviceaccount robot
- k: describe limitrange,quota,pdb
- k: describe networkpolicy web
- k: describe ingress web
- k: describe role,rolebinding
- k: describe namespace $NS
- k: describe pods
- k: describe pod none
- k: get deployment,statefulset,job,cronjob,pdb,networkpolicy,ingress,rolebinding,secret -o wide
---
name: kubectl-debug
steps:
- make: {Pod: p, container: {livenessProbe: {tcpSocket: {port: 80}}}}
- until: pods status.phase=Running 1
- k: debug p --copy-to=copy --set-image=*=nginx:1.28 --profile=baseline
- k: get pod copy -o jsonpath={.metadata.labels}{.spec.containers[*].image}{..livenessProbe}
- k: debug p --copy-to=tools --image=busybox -c tools --profile=general -- sleep 100
  differs: The simulation warns that nothing acts on shareProcessNamespace.
  lines: this cluster stores
- k: get pod tools -o jsonpath={.spec.shareProcessNamespace}{.spec.containers[1].command}{.spec.containers[1].securityContext}
- k: debug p --image=busybox -c net --profile=netadmin
- k: get pod p -o jsonpath={.spec.ephemeralContainers[0].securityContext}
- k: debug p --profile=general
- k: debug p --copy-to=a --profile=general
- k: logs p -c none
- k: exec p
- k: get pod p -o jsonpath={.spec.containers[3].name}
  differs: The error shows the object as JSON, not as a value of Go.
  lines: apiVersion
- k: get pods -o jsonpath='{range .items[*]}{.metadata.name}{"\t"}{.none}{"\n"}{end}'
- k: get pods p -o jsonpath="{.metadata['name','namespace']}"
- k: get pod p -o jsonpath={.metadata.name
- k: get pods -o custom-columns=NAME:metadata.name,IMAGE:.spec.containers[*].image,NONE:.none
---
name: kubectl-custom-versions
steps:
- make:
    CustomResourceDefinition: lamps.$NS.example.com
    spec:
      group: $NS.example.com
      scope: Namespaced
      names: {plural: lamps, kind: Lamp, categories: [furniture]}
      versions:
      - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      - {name: v1beta1, served: true, storage: false, deprecated: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
- k: wait crd/lamps.$NS.example.com --for=condition=Established
- sleep: 2
- {make: {Lamp: desk, apiVersion: $NS.example.com/v1beta1, spec: {a: 1, b: [1]}}, by: apply}
- {make: {Lamp: desk, apiVersion: $NS.example.com/v1, spec: {b: [2]}}, by: apply}
- k: get furniture
- k: get lamps.v1beta1.$NS.example.com desk -o jsonpath={.apiVersion}{.spec}
- k: get lamp desk -o jsonpath={.apiVersion}
- k: patch lamp desk -p '{"spec":{"a":1}}'
- k: scale lamp desk --replicas=1
- k: rollout restart lamp/desk
- k: delete lamp desk
cleanup: [delete crd lamps.$NS.example.com]
---
name: kubectl-everyday
steps:
- make:
  - {Pod: gated, pod: {schedulingGates: [{name: a}], readinessGates: [{conditionType: example.com/ok}], priorityClassName: system-cluster-critical, topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]}, meta: {finalizers: [example.com/hold]}}
  - {Deployment: web, spec: {replicas: 1}}
  - {PersistentVolumeClaim: data, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: deployments status.availableReplicas=1 1
- k: describe pod gated
- k: describe replicaset
- k: describe pvc data
- k: get all -o name
- k: get pod gated -o yaml --show-labels
- k: get pod/gated deployment/web -L app
- k: get pods --field-selector=spec.none=a
- k: get pods -l 'a in'
- k: get deployment web -o jsonpath='{.status.conditions[?(@.type=="Available")].status}'
- k: get pods -n none
- k: get pod gated extra --no-headers
- k: get
- k: get pods/
- k: get deployments.v2.apps
- k: describe
- k: delete
- k: delete pod
- k: label pod gated
- k: annotate pod
- k: scale deployment web
- k: scale pod gated --replicas=2
- k: scale deployment web --current-replicas=5 --replicas=2
- k: expose deployment web
- k: expose deployment web --port=80 --type=Other
- k: expose pod gated --port=80 --cluster-ip=None --dry-run=client
- k: autoscale pod gated --max=2
- k: autoscale deployment web --max=2
- k: set image deployment/web app=nginx:1.27
- k: set env deployment/web --list
- k: set env deployment/web --from=configmap/none
- k: set selector deployment/web a=b
- k: set image pod/gated app=nginx:1.28 --record
- k: get pod gated -o jsonpath={.spec.containers[0].image}
- k: rollout resume deployment/web
- k: rollout status deployment/none
- k: logs gated
- k: logs deployment/none
- k: exec gated -- ls
- k: wait pod/gated --for=jsonpath={.status.phase}=Pending
- k: wait pod/gated --for=other
- k: wait pod/gated
- k: wait pod/none --for=condition=Ready
- k: wait pods --all --for=condition=None --timeout=0
- k: cordon none
- k: drain none
- k: taint node none a:NoSchedule
- k: taint node worker-1 a:Never
- k: events --for=pod/none
- k: delete pod gated --wait=false --now
- k: delete pod gated --force --wait=false
- k: patch pod gated --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
---
name: kubectl-describe-rare
steps:
- make:
  - {VolumeAttributesClass: $NS, driverName: d.example.com, parameters: {a: b}}
  - {IPAddress: 192.0.2.7, spec: {parentRef: {group: example.com, resource: things, name: a}}}
  - {CSINode: $NS, spec: {drivers: [{name: d.example.com, nodeID: one, topologyKeys: [zone], allocatable: {count: 3}}]}}
  differs: The simulation warns that nothing acts on these kinds.
  lines: this cluster stores
- k: describe volumeattributesclass $NS
- k: describe csinode $NS
- k: describe ipaddress 192.0.2.7
cleanup: [delete ipaddress 192.0.2.7, delete csinode $NS, delete volumeattributesclass $NS]
---
name: kubectl-without-pods
steps:
- make: {Service: bare, spec: {ports: [{port: 80}]}}
- k: logs service/bare
- k: exec service/bare -- ls
- k: attach configmap/kube-root-ca.crt
- make: {StatefulSet: selectorless, spec: {selector: null}}
- make: {ReplicaSet: selectorless, spec: {selector: null}}
- make: {DaemonSet: selectorless, spec: {selector: null}}
  differs: The error also says that the selector is required, as it does for the other kinds.
  lines: ^The DaemonSet|spec.selector|does not match template
