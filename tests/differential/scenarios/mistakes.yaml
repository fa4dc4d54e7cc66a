# Mistakes that people make. They were chosen without reading the simulation, and every step was kept.
name: mistakes-pods
steps:
- make: {Pod: empty, pod: {containers: []}}
- make: {Pod: imageless, container: {image: ""}}
- make: {Pod: upper, container: {name: App}}
- make: {Pod: twins, pod: {initContainers: [{name: app, image: busybox}]}}
- make: {Pod: pull, container: {imagePullPolicy: always}}
- make: {Pod: port, container: {ports: [{containerPort: 70000, protocol: HTTP, name: a-very-long-port-name}]}}
- make: {Pod: host-port, pod: {hostNetwork: true}, container: {ports: [{containerPort: 80, hostPort: 8080}]}}
- make: {Pod: mount, container: {volumeMounts: [{name: data, mountPath: /data}]}}
- make: {Pod: mounts, pod: {volumes: [{name: a}, {name: b}]}, container: {volumeMounts: [{name: a, mountPath: /d}, {name: b, mountPath: /d, subPath: ../x}]}}
  differs: The error also names the index of the mount.
  lines: subPath
- make: {Pod: two-types, pod: {volumes: [{name: a, emptyDir: {}, hostPath: {path: /a}}]}}
- make: {Pod: mode, pod: {volumes: [{name: a, secret: {secretName: a, defaultMode: 644}}]}}
- make: {Pod: host-path, pod: {volumes: [{name: a, hostPath: {path: /a, type: Folder}}]}}
- make: {Pod: above, container: {resources: {requests: {cpu: "2"}, limits: {cpu: "1"}}}}
- make: {Pod: quantity, container: {resources: {limits: {memory: 1GB}}}}
- make: {Pod: gpu, container: {resources: {requests: {nvidia.com/gpu: 1}}}}
- make: {Pod: number, container: {env: [{name: PORT, value: 80}]}}
- make: {Pod: both, container: {env: [{name: A, value: a, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}}
- make: {Pod: field, container: {env: [{name: A, valueFrom: {fieldRef: {fieldPath: spec.hostname}}}]}}
- make: {Pod: probe, container: {livenessProbe: {periodSeconds: 5}}}
- make: {Pod: probes, container: {livenessProbe: {httpGet: {port: "80"}, tcpSocket: {port: 80}, successThreshold: 2}}}
- make: {Pod: init-probe, pod: {initContainers: [{name: init, image: busybox, readinessProbe: {tcpSocket: {port: 80}}}]}}
- make: {Pod: toleration, pod: {tolerations: [{key: a, operator: Exists, value: b, effect: NoSchedule, tolerationSeconds: 5}]}}
- make: {Pod: affinity, pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In}]}]}}}}}
- make: {Pod: topology, pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {}}]}}}}
  differs: Only the first of three errors about the empty key is shown.
  lines: ^The Pod|topologyKey
- make: {Pod: skew, pod: {topologySpreadConstraints: [{maxSkew: 0, topologyKey: a, whenUnsatisfiable: Never}]}}
- make: {Pod: escalation, container: {securityContext: {privileged: true, allowPrivilegeEscalation: false}}}
  differs: The error shows the value with the field names of JSON, not with those of Go.
  lines: cannot set `allowPrivilegeEscalation`
- make: {Pod: dns, pod: {dnsPolicy: None}}
- make: {Pod: priority, pod: {priority: 5}}
- make: {Pod: label, labels: {version: true}}
- make: {Pod: command, container: {command: sleep 10}}
---
name: mistakes-workloads
steps:
- make: {Deployment: mismatch, spec: {selector: {matchLabels: {app: other}}}}
- make: {Deployment: selectorless, spec: {selector: null}}
- make: {Deployment: everything, spec: {selector: {}}}
- make: {Deployment: never, pod: {restartPolicy: Never}}
- make: {Deployment: text, spec: {replicas: "3"}}
- make: {Deployment: strategy, spec: {strategy: {type: BlueGreen}}}
  differs: The error names the type, not the whole strategy.
  lines: Unsupported value
- make: {Deployment: surge, spec: {strategy: {rollingUpdate: {maxSurge: "1"}}}}
- make: {Deployment: deadline, pod: {activeDeadlineSeconds: 5}}
- make: {Deployment: old, apiVersion: extensions/v1beta1}
- make: {StatefulSet: policy, spec: {podManagementPolicy: Ordered}}
- make: {StatefulSet: partition, spec: {updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}}}}
  differs: The error shows the value with the field names of JSON, not with those of Go.
  lines: only allowed for updateStrategy
- make: {DaemonSet: strategy, spec: {updateStrategy: {type: Recreate}}}
  differs: The error names the type, not the whole strategy.
  lines: Unsupported value
- make: {Job: negative, spec: {backoffLimit: -1, parallelism: -1}}
- make: {Job: selector, spec: {selector: {matchLabels: {app: selector}}}}
  differs: The selector in the error lacks the generated label.
  lines: not auto-generated$
- make: {CronJob: policy, spec: {schedule: "61 * * * *", concurrencyPolicy: Never}}
- make: {CronJob: a-name-that-is-longer-than-the-fifty-two-characters-allowed, labels: {app: a}, spec: {schedule: "@daily"}}
- make: {PodDisruptionBudget: both, spec: {minAvailable: 1, maxUnavailable: 1}}
  differs: The error shows the value with the field names of JSON, not with those of Go.
  lines: cannot be both set$
- make: {HorizontalPodAutoscaler: zero, spec: {maxReplicas: 0, scaleTargetRef: {name: a}}}
- make: [{Job: once, spec: {suspend: true}}, {DaemonSet: agent, pod: {nodeSelector: {a: b}}}, {Deployment: web, spec: {replicas: 0}}]
- k: patch job once -p '{"spec":{"completions":3}}'
- k: patch daemonset agent --type=merge -p '{"spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}}}}}'
  differs: The labels in the error are not sorted.
  lines: field is immutable$
- k: patch deployment web -p '{"spec":{"replicas":"two"}}'
  differs: A patch with a value of the wrong type gets 400, not 422.
  lines: int32$
- k: patch deployment web -p '{"spec":{"replica":2}}'
- k: patch deployment web -p '{"metadata":{"name":"other"}}'
- k: patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"image":"nginx:1.28"}]}}}}'
- k: patch deployment web --type=json -p '[{"op":"test","path":"/spec/replicas","value":7}]'
- k: patch deployment web -p '{"metadata":{"resourceVersion":"1"}}'
---
name: mistakes-others
cleanup: [delete storageclass mistakes-others]
steps:
- make: {Service: portless}
- make: {Service: range, spec: {type: NodePort, ports: [{port: 80, nodePort: 8080}]}}
- make: {Service: outside, spec: {clusterIP: 172.16.0.1, ports: [{port: 80}]}}
- make: {Service: target, spec: {ports: [{port: 80, targetPort: "8080"}]}}
- make: {Service: twice, spec: {ports: [{name: a, port: 80}, {name: a, port: 80}]}}
- make: {Service: selector, spec: {selector: {matchLabels: {app: web}}, ports: [{port: 80}]}}
- make: {Service: affinity, spec: {sessionAffinity: Cookie, ports: [{port: 80}]}}
- make: {Ingress: path, spec: {rules: [{http: {paths: [{path: api, backend: {service: {name: a, port: {number: 80, name: http}}}}]}}]}}
  differs: A missing pathType does not hide the other errors of the path.
  lines: ^The Ingress|paths
- make: {NetworkPolicy: block, spec: {podSelector: {}, policyTypes: [ingress], ingress: [{from: [{ipBlock: {cidr: 172.16.0.0/24, except: [172.17.0.0/24]}}]}]}}
- make: {NetworkPolicy: ports, spec: {podSelector: {}, egress: [{to: [{}], ports: [{port: 90, endPort: 80}]}]}}
- make: {EndpointSlice: address, addressType: IPv4, endpoints: [{addresses: [db.example.com]}]}
  differs: The same error is shown twice, in two wordings.
  lines: ^The EndpointSlice|valid IP address
- make: {Secret: plain, data: {password: "not base64!"}}
- make: {Secret: registry, type: kubernetes.io/dockerconfigjson, stringData: {config: "{}"}}
- make: {Secret: login, type: kubernetes.io/basic-auth}
- make: {ConfigMap: number, data: {port: 80}}
- make: {ConfigMap: annotation, meta: {annotations: {a/b/c: d}}}
- make: {PersistentVolumeClaim: empty, spec: {storageClassName: a}}
- make: {PersistentVolumeClaim: mode, spec: {accessModes: [RWO], resources: {requests: {storage: "0"}}}}
- make: {PersistentVolumeClaim: modes, spec: {accessModes: [ReadWriteOncePod, ReadOnlyMany], resources: {requests: {storage: 1Gi}}}}
- make: {StorageClass: $NS, reclaimPolicy: Recycle, volumeBindingMode: Later}
- make: {PriorityClass: system-mine, value: 2000000000}
- make: {LimitRange: order, spec: {limits: [{type: Container, min: {cpu: "2"}, max: {cpu: "1"}}]}}
  differs: The error shows the default as the invalid value, not the minimum.
  lines: than default value
- make: {Lease: short, spec: {leaseDurationSeconds: 0}}
- make: [{Secret: opaque}, {StorageClass: $NS, provisioner: example.com/a}]
- k: patch secret opaque -p '{"type":"example.com/a"}'
- k: patch storageclass $NS -p '{"provisioner":"example.com/b","parameters":{"a":"b"}}'
  differs: The errors say "field is immutable". We could not confirm that 1.37 does.
  lines: parameters|provisioner
- k: patch node worker-1 --dry-run=server -p '{"spec":{"podCIDR":"172.16.0.0/24","podCIDRs":["172.16.0.0/24"]}}'
  differs: The error about two ranges of one family is missing.
  lines: ^The Node|podCIDRs
- k: label namespace $NS pod-security.kubernetes.io/enforce=strict
---
name: mistakes-kubectl
steps:
- make: [{Deployment: web}, {Pod: two, pod: {schedulerName: none, containers: [{name: a, image: nginx}, {name: b, image: nginx}]}}, {ConfigMap: settings, data: {a: b}}]
- until: deployments status.availableReplicas=1 1
- k: get pod pod/two
- k: get pods,deployments absent
- k: get podz
- k: get pods --al
- k: get pods -o jsonpath
- k: get pods -o custom-columns=NAME
- k: get pods -o go-template='{{.items'
  differs: The error lacks the line of the template.
  lines: unclosed action$
- k: get pods --field-selector=status.phase
- k: get --raw /api/v9
- k: get -f absent.yaml
- k: apply
- k: apply deployment web
- k: create
- k: create deployment other
- k: create job once --from=deployment/web
- k: create configmap other --from-file=absent.txt
- k: create rolebinding b --role=a --clusterrole=a
- k: create rolebinding b --role=a --serviceaccount=robot
- k: create service clusterip a
- k: run other
- k: run other --image=nginx --replicas=2
- k: run other --image=nginx --restart=Sometimes
- k: run other --image=nginx --rm
- k: delete pod two --all
- k: delete deployment web --cascade=maybe
- k: scale deployment web --replicas=-1
- k: scale deployment web --replicas=two
- k: scale daemonset absent --replicas=1
- k: set image deployment/web nginx:1.28
- k: set env deployment/web A
- k: set resources deployment/web --limits=cpu
- k: set resources deployment/web --requests=cpu=2 --limits=cpu=1
- k: rollout status
- k: rollout restart pod/two
- k: rollout undo deployment/web
- k: logs
- k: logs two --since=yesterday
- k: logs configmap/settings
- k: exec two ls
- k: expose configmap settings --port=80
- k: autoscale deployment web --min=3 --max=2
- k: patch deployment web
- k: label deployment web app
- k: taint node worker-1
- k: cordon
- k: auth can-i get
- k: explain pod.spec.container
- k: config use-context absent
- k: describe servicecidr kubernetes
  differs: No ServiceCIDR stands for the range of cluster IPs.
  lines: ""
- k: describe ipaddress 10.96.0.1
  differs: No IPAddress stands for the address of a Service.
  lines: ""
---
name: mistakes-rbac
steps:
- make:
  - {Role: wrong-group, rules: [{apiGroups: [""], resources: [deployments, pod], verbs: [get, list]}]}
  - {Role: reader, rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}, {apiGroups: [apps], resources: [deployments], verbs: [get, update]}]}
  - {Role: actor, rules: [{apiGroups: [""], resources: [serviceaccounts], verbs: [impersonate]}]}
  - {Deployment: web, spec: {replicas: 0}}
  - {Pod: web}
- until: pods status.phase=Running 1
- k: create rolebinding wrong-group --role=wrong-group --user=will
- k: create rolebinding reader --role=reader --user=rita
- k: create rolebinding nodes --clusterrole=cluster-admin --user=nick
- k: create rolebinding accounts --clusterrole=view --group=system:serviceaccounts:$NS
- sleep: 1
- k: get deployments,pods --as=will
- k: get all -o name --as=rita
- k: get pods -A --as=rita
- k: logs web --as=rita
- k: exec web --as=rita -- ls
- k: debug web --image=busybox -c tools --profile=general --as=rita
- k: scale deployment web --replicas=1 --as=rita
- k: set image deployment/web app=nginx:1.28 --as=rita
- k: rollout restart deployment/web --as=rita
- k: rollout history deployment/web --as=rita
  differs: The refusal lacks the words that kubectl puts before it.
  lines: is forbidden
- k: describe deployment web --as=rita
- k: delete pods --all --as=rita
- k: top pods --as=rita
  differs: The recorded cluster has no metrics server, and the simulated one has.
  lines: (?i)metrics
- k: get nodes --as=nick
- k: cordon worker-1 --as=nick
- k: auth can-i '*' '*' --as=nick
- k: auth can-i list nodes --as=nick
- k: auth can-i --list --as=rita
- k: auth whoami --as=system:serviceaccount:$NS:default
- k: get secrets --as=system:serviceaccount:$NS:default
- k: get pods -o name --as=system:serviceaccount:$NS:default
- k: get pods --as-group=developers
  differs: The error does not name the user of the kubeconfig.
  lines: without impersonating a user$
- k: create token default --as=rita
- k: get --raw /metrics --as=rita
- make: {ClusterRoleBinding: $NS, roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: default}]}
- {make: {RoleBinding: reader, roleRef: {kind: Role, name: actor}, subjects: [{kind: User, name: rita}]}, by: auth reconcile, differs: The kubectl of the page lacks auth reconcile.}
