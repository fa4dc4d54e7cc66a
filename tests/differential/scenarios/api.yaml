name: refused-pods
steps:
- make: {Pod: class, pod: {runtimeClassName: absent}}
- make: {Pod: overhead, pod: {overhead: {cpu: 10m}}}
- make: {Pod: ephemeral, pod: {ephemeralContainers: [{name: e, image: busybox}]}}
- make: {Pod: mirror, meta: {annotations: {kubernetes.io/config.mirror: x}}}
- make: {Pod: cost, meta: {annotations: {controller.kubernetes.io/pod-deletion-cost: cheap}}}
- make: {Pod: finalizer, meta: {finalizers: [mine]}}
- make: {Pod: propagation, container: {volumeMounts: [{name: v, mountPath: /v, mountPropagation: Bidirectional}]}, pod: {volumes: [{name: v}]}}
- make: {Pod: recursive, container: {volumeMounts: [{name: v, mountPath: /v, recursiveReadOnly: Enabled}]}, pod: {volumes: [{name: v}]}}
- make: {Pod: readiness, container: {readinessProbe: {tcpSocket: {port: 80}, terminationGracePeriodSeconds: 5}}}
- make: {Pod: servers, pod: {dnsConfig: {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3, 1.1.1.4]}}}
- make: {Pod: users, pod: {hostUsers: false, hostNetwork: true}}
- make: {Pod: users-pid, pod: {hostUsers: false, hostPID: true}}
- make: {Pod: proc, container: {securityContext: {procMount: Unmasked}}}
- make: {Pod: windows, pod: {os: {name: windows}, hostPID: true}, container: {securityContext: {runAsUser: 1}}}
- make: {Pod: linux, pod: {os: {name: linux}, securityContext: {windowsOptions: {runAsUserName: a}}}}
- make: {Pod: sysctl, pod: {hostNetwork: true, securityContext: {sysctls: [{name: net.core.somaxconn, value: "1"}]}}}
- make: {Pod: groups, pod: {securityContext: {supplementalGroupsPolicy: Some}}}
- make: {Pod: domains, pod: {topologySpreadConstraints: [{maxSkew: 1, minDomains: 2, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}]}}
- make: {Pod: huge, container: {resources: {limits: {hugepages-2Mi: 2Mi}}}}
- make: {Pod: claims, container: {resources: {claims: [{name: gpu}]}}}
- make: {Pod: podlevel, pod: {resources: {requests: {cpu: 10m}}}, container: {resources: {requests: {cpu: 20m}}}}
- make: {Pod: resize, pod: {restartPolicy: Never}, container: {resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}}
- make: {Pod: divisor, container: {env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1Mi}}}]}}
- make: {Pod: dots, pod: {volumes: [{name: v, configMap: {name: a, items: [{key: a, path: ..a}]}}]}}
- make: {Pod: sources, pod: {volumes: [{name: v, projected: {sources: [{configMap: {name: a}, secret: {name: a}}]}}]}}
- make: {Pod: image, pod: {volumes: [{name: v, iscsi: {lun: 300}}]}}
- make: {Deployment: ephemeral, pod: {ephemeralContainers: [{name: e, image: busybox}]}}
- make: {Pod: twice, container: {env: [{name: A, value: a}, {name: A, value: b}], ports: [{containerPort: 80}, {containerPort: 80}]}}
- make: {Deployment: twice, container: {env: [{name: A, value: a}, {name: A, value: b}]}}
- make: {Pod: fraction, container: {resources: {limits: {memory: 100m}}}}
- make: {Pod: beta, pod: {nodeSelector: {beta.kubernetes.io/os: linux, node-role.kubernetes.io/master: ""}}}
- make: {Pod: secrets, pod: {imagePullSecrets: [{name: a}, {name: a}, {}]}}
- make: {Pod: lonely, pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}]}}
- make: {Pod: names, pod: {containers: [{name: a, image: a, ports: [{name: http, containerPort: 80}]}, {name: b, image: a, ports: [{name: http, containerPort: 81}]}]}}
- make: {Pod: ports, pod: {containers: [{name: a, image: a, ports: [{containerPort: 80}]}, {name: b, image: a, ports: [{containerPort: 80}]}]}}
- make: {Pod: aliases, pod: {hostAliases: [{ip: 1.1.1.1, hostnames: [a]}, {ip: 1.1.1.1, hostnames: [b]}]}}
- make: {Deployment: a.b, labels: {app: a}}
- make: {Job: a.b, labels: {app: a}}
- make: {CronJob: a.b, labels: {app: a}, spec: {schedule: "* * * * *"}}
---
name: refused-workloads
cleanup: [delete priorityclass refused-workloads]
steps:
- make: {Deployment: deadline, spec: {minReadySeconds: 700}}
- make: {Deployment: recreate, spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}}
- make: {Deployment: zero, spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}}
- make: {Deployment: much, spec: {strategy: {rollingUpdate: {maxUnavailable: 120%}}}}
- make: {DaemonSet: both, spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}}
- make: {Job: never, pod: {restartPolicy: Always}}
- make: {Job: indexed, spec: {completionMode: Indexed, parallelism: 2}}
- make: {Job: per-index, spec: {backoffLimitPerIndex: 1}}
- make: {Job: manager, spec: {managedBy: mine}}
- make: {Job: replacement, spec: {podReplacementPolicy: TerminatingOrFailed, podFailurePolicy: {rules: []}}}
- make: {CronJob: manual, spec: {schedule: "* * * * *", timeZone: Local}}
- make: {Deployment: web, spec: {replicas: 0}}
- sleep: 1
- k: patch deployment web --subresource=status -p '{"status":{"readyReplicas":3}}'
- k: patch deployment web --subresource=scale -p '{"spec":{"replicas":-1}}'
- make: {PodDisruptionBudget: much, spec: {minAvailable: 120%}}
- make: {HorizontalPodAutoscaler: order, spec: {minReplicas: 3, maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}
- make: {HorizontalPodAutoscaler: targets, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 5, averageValue: 1}}}]}}
- make: {PriorityClass: $NS, value: 5}
- k: patch priorityclass $NS -p '{"value":6}'
- k: patch priorityclass $NS -p '{"preemptionPolicy":"Never"}'
---
name: refused-network
cleanup: [delete ingressclass refused-network]
steps:
- make: {Service: node-port, spec: {ports: [{port: 80, nodePort: 30080}]}}
- make: {Service: nameless, spec: {ports: [{port: 80}, {port: 81}]}}
- make: {Service: headless, spec: {type: NodePort, clusterIP: None, ports: [{port: 80}]}}
- make: {Service: balanced, spec: {type: LoadBalancer, clusterIP: None, ports: [{port: 80}]}}
- make: {Service: local, spec: {externalTrafficPolicy: Local, ports: [{port: 80}]}}
- make: {Service: class, spec: {loadBalancerClass: a, ports: [{port: 80}]}}
- make: {Service: ranges, spec: {loadBalancerSourceRanges: [1.0.0.0/8], ports: [{port: 80}]}}
- make: {Service: allocate, spec: {allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}}
- make: {Service: health, spec: {healthCheckNodePort: 30099, ports: [{port: 80}]}}
- make: {Service: six, spec: {ipFamilies: [IPv6], ports: [{port: 80}]}}
- make: {Service: dual, spec: {ipFamilyPolicy: RequireDualStack, ports: [{port: 80}]}}
- make: {Service: loopback, spec: {externalIPs: [127.0.0.1], ports: [{port: 80}]}}
- make: {Service: external, spec: {type: ExternalName, externalName: "https://a.org"}}
- make: {Service: external-ip, spec: {type: ExternalName, externalName: a.org, clusterIP: 10.96.1.1}}
- make: {Service: web, spec: {ports: [{port: 80}]}}
- k: patch service web -p '{"spec":{"clusterIP":"None"}}'
- k: patch service web -p '{"spec":{"clusterIP":"10.96.7.7"}}'
- make: {Ingress: address, spec: {rules: [{host: 1.2.3.4}]}}
- make: {Ingress: empty, spec: {ingressClassName: a}}
- make: {Ingress: slashes, spec: {rules: [{http: {paths: [{path: /a//b, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}}
- make: {Ingress: classes, meta: {annotations: {kubernetes.io/ingress.class: a}}, spec: {ingressClassName: b, rules: [{host: a.org}]}}
- make: {Ingress: annotated, meta: {annotations: {kubernetes.io/ingress.class: a}}, spec: {rules: [{host: a.org}]}}
- make: {IngressClass: $NS, spec: {controller: example.com/a}}
- k: patch ingressclass $NS -p '{"spec":{"controller":"example.com/b"}}'
---
name: refused-data
cleanup: ["delete persistentvolume,runtimeclass refused-data --wait=false"]
steps:
- make: {Secret: token, type: kubernetes.io/service-account-token}
- make: {Secret: tls, type: kubernetes.io/tls, stringData: {tls.crt: x, tls.key: y}}
- make: {ConfigMap: finalizer, meta: {finalizers: [mine]}}
- make: {Deployment: finalizer, meta: {finalizers: [mine]}, spec: {replicas: 0}}
- make: {ConfigMap: fixed, immutable: true, binaryData: {a: YQ==}}
- k: patch configmap fixed -p '{"binaryData":{"a":"Yg=="}}'
- make: {PersistentVolume: $NS-none, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}}
- make: {PersistentVolume: $NS-local, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /a}}}
- make: {PersistentVolume: $NS-csi, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: a}}}
- make: {PersistentVolume: $NS-root, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /}, persistentVolumeReclaimPolicy: Recycle}}
- make: {PersistentVolume: $NS, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /a}}}
- k: patch persistentvolume $NS -p '{"spec":{"volumeMode":"Block"}}'
- make: {RuntimeClass: $NS, handler: a}
- k: patch runtimeclass $NS -p '{"handler":"b"}'
- make: {ResourceQuota: scope, spec: {hard: {cpu: 1}, scopes: [BestEffort]}}
- make: {ResourceQuota: opposite, spec: {hard: {pods: 1}, scopes: [BestEffort, NotBestEffort]}}
- make: {ResourceQuota: unknown, spec: {hard: {deployments: 1}}}
- make: {ResourceQuota: fraction, spec: {hard: {memory: 1500m}}}
- make: {ResourceQuota: order, spec: {hard: {requests.cpu: 2, limits.cpu: 1}}}
- make: {ResourceQuota: operator, spec: {hard: {pods: 1}, scopeSelector: {matchExpressions: [{scopeName: BestEffort, operator: In, values: [a]}]}}}
- make: {LimitRange: pod, spec: {limits: [{type: Pod, default: {cpu: 2}}]}}
- make: {LimitRange: twice, spec: {limits: [{type: Pod}, {type: Pod}]}}
- make: {LimitRange: claim, spec: {limits: [{type: PersistentVolumeClaim}]}}
- make: {LimitRange: ratio, spec: {limits: [{type: Container, maxLimitRequestRatio: {cpu: 500m}}]}}
- make: {LimitRange: name, spec: {limits: [{type: Container, max: {cpus: 1}}]}}
- make: {Namespace: a.b}
- make: {Role: urls, rules: [{nonResourceURLs: [/a], verbs: [get]}]}
- make: {APIService: wrong, spec: {group: a.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1}}
- make: {APIService: v1.b.org, spec: {group: b.org, version: v1}}
- make: {ValidatingWebhookConfiguration: $NS, webhooks: [{name: a.b.org, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "http://a.org"}}]}
- make: {ValidatingWebhookConfiguration: $NS-b, webhooks: [{name: a.b.org, sideEffects: None, admissionReviewVersions: [v2], clientConfig: {url: "https://a.org"}}]}
- make: {ValidatingWebhookConfiguration: $NS-c, webhooks: [{name: a.b.org, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://a.org"}, rules: [{apiGroups: ["*", a], apiVersions: [v9], operations: [CREATE], resources: ["*", pods]}]}]}
- make: {ValidatingAdmissionPolicyBinding: $NS, spec: {policyName: a, validationActions: [Deny], paramRef: {name: a}}}
---
name: refused-definitions
cleanup: [delete crd hs.refused-definitions.org --wait=false]
steps:
- make: {CustomResourceDefinition: as.a.k8s.io, spec: {group: a.k8s.io, scope: Namespaced, names: {kind: A, plural: as}, versions: [&v {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
- make: {CustomResourceDefinition: ds.$NS.org, spec: {group: $NS.org, scope: Namespaced, preserveUnknownFields: true, names: {kind: D, plural: ds}, versions: [*v]}}
- make: {CustomResourceDefinition: es.$NS.org, spec: {group: $NS.org, scope: Namespaced, names: {kind: E, listKind: E, plural: es}, versions: [*v]}}
- make: {CustomResourceDefinition: gs.$NS.org, spec: {group: $NS.org, scope: Namespaced, conversion: {strategy: Webhook}, names: {kind: G, plural: gs}, versions: [*v]}}
- make: {CustomResourceDefinition: hs.$NS.org, spec: {group: $NS.org, scope: Namespaced, names: {kind: H, plural: hs}, versions: [{name: v1, served: true, storage: true, deprecated: true, schema: {openAPIV3Schema: {type: object, properties: {t: {type: string, format: date-time}, d: {type: string, format: date}, i: {type: string, format: ipv4}, u: {type: string, format: uuid}, b: {type: string, format: byte}, e: {type: string, format: email}, r: {type: string, format: uri}, o: {x-kubernetes-int-or-string: true}, z: {type: string, nullable: true}}}}}]}}
- sleep: 6
- make: {H: a, apiVersion: $NS.org/v1, t: x}
- make: {H: b, apiVersion: $NS.org/v1, d: x}
- make: {H: c, apiVersion: $NS.org/v1, i: x}
- make: {H: d, apiVersion: $NS.org/v1, u: x}
- make: {H: e, apiVersion: $NS.org/v1, b: x}
- make: {H: f, apiVersion: $NS.org/v1, e: x}
- make: {H: g, apiVersion: $NS.org/v1, r: x}
- make: {H: h, apiVersion: $NS.org/v1, o: true}
- make: {H: i, apiVersion: $NS.org/v1}
- k: patch customresourcedefinition hs.$NS.org --type=merge -p '{"spec":{"names":{"kind":"Other"}}}'
- k: patch customresourcedefinition hs.$NS.org --type=merge -p '{"spec":{"versions":[{"name":"v2","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}'
---
name: admission-subresources
cleanup: ["delete validatingadmissionpolicy,validatingadmissionpolicybinding admission-subresources"]
steps:
- make: [{Pod: web}, {Deployment: web, spec: {replicas: 0}}]
- until: pods status.phase=Running 1
- make:
  - ValidatingAdmissionPolicy: $NS
    spec:
      matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [pods/exec, "*/scale", deployments/status, serviceaccounts/token]}]}
      matchConditions: [{name: person, expression: "!request.userInfo.username.startsWith('system:')"}]
      variables: [{name: unused, expression: object.absent.field}]
      validations: [{expression: "false", reason: Forbidden, messageExpression: "request.operation + ' ' + request.subResource + ' ' + request.kind.kind"}]
  - ValidatingAdmissionPolicyBinding: $NS
    spec: {policyName: $NS, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $NS}}}}
- sleep: 4
- k: exec web -- true
- k: scale deployment web --replicas=1
- k: patch deployment web --subresource=status -p '{"status":{"collisionCount":1}}'
- k: create token default
- k: label deployment web still=possible
---
name: admission-order
cleanup: ["delete validatingadmissionpolicy,validatingadmissionpolicybinding admission-order"]
steps:
- make:
  - ValidatingAdmissionPolicy: $NS
    spec:
      matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
      validations:
      - {expression: "authorizer.group('').resource('secrets').namespace(request.namespace).check('get').allowed()", message: only for readers of secrets}
      - {expression: "semver(object.data.version, true).isGreaterThan(semver('1.2.0')) && 2u > 1u", message: too old}
      - {expression: "!has(object.spec) || object.nothing"}
  - ValidatingAdmissionPolicyBinding: $NS
    spec: {policyName: $NS, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $NS}}}}
- k: create role maker --verb=create --resource=configmaps
- k: create rolebinding maker --role=maker --user=jane
- sleep: 4
- make: {ConfigMap: invalid, data: {"a b": "1"}}
- make: {ConfigMap: old, data: {version: v1.1}}
- make: {ConfigMap: new, data: {version: v1.10}}
- k: create configmap janes --from-literal=version=2 --as=jane
- look: validatingadmissionpolicies
---
name: admission-equivalent-version
cleanup: ["delete validatingadmissionpolicy,validatingadmissionpolicybinding admission-equivalent-version"]
steps:
- make:
  - ValidatingAdmissionPolicy: $NS
    spec:
      matchConstraints: {resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], operations: [CREATE], resources: ["*"]}]}
      validations: [{expression: "false", reason: Forbidden, messageExpression: "request.kind.version + ' ' + request.requestKind.version + ' ' + string(object.spec.targetCPUUtilizationPercentage)"}]
  - ValidatingAdmissionPolicyBinding: $NS
    spec: {policyName: $NS, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $NS}}}}
- sleep: 4
- make: {HorizontalPodAutoscaler: web, apiVersion: autoscaling/v2, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
---
name: quota-on-resize
steps:
- make:
  - {ResourceQuota: cpu, spec: {hard: {requests.cpu: 50m}}}
  - {ResourceQuota: deadlines, spec: {hard: {pods: 0}, scopes: [Terminating]}}
  - {ResourceQuota: neighbours, spec: {hard: {pods: 0}, scopes: [CrossNamespacePodAffinity]}}
  - {LimitRange: box, spec: {limits: [{type: Container, min: {cpu: 10m}}]}}
- until: resourcequotas status.used.pods=0 2
- sleep: 1
- make: {Pod: web, pod: {schedulerName: none}, container: {resources: {requests: {cpu: 20m}}}}
- k: patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"app","resources":{"requests":{"cpu":"60m"}}}]}}'
- k: patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"app","resources":{"requests":{"cpu":"5m"}}}]}}'
- k: patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"app","resources":{"requests":{"cpu":"30m"}}}]}}'
- k: patch pod web -p '{"spec":{"activeDeadlineSeconds":600}}'
- make: {Pod: near, pod: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: {}, namespaces: [default]}]}}}}
- look: resourcequotas
---
name: definition-names
cleanup: [delete crd seconds.definition-names.org --wait=false]
steps:
- make: {CustomResourceDefinition: firsts.$NS.org, spec: {group: $NS.org, scope: Namespaced, names: {kind: First, plural: firsts, shortNames: [st]}, versions: [&plain {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
- until: customresourcedefinitions status.conditions[Established].status=True 1
- make: {CustomResourceDefinition: seconds.$NS.org, spec: {group: $NS.org, scope: Namespaced, names: {kind: Second, plural: seconds, shortNames: [st]}, versions: [*plain]}}
- look: customresourcedefinitions/seconds.definition-names.org
- k: delete crd firsts.$NS.org --wait=false
- until: customresourcedefinitions/seconds.definition-names.org status.conditions[Established].status=True 1
- look: customresourcedefinitions
---
name: definition-ratcheting
cleanup: [delete crd cups.definition-ratcheting.org --wait=false]
steps:
- make: {CustomResourceDefinition: cups.$NS.org, spec: {group: $NS.org, scope: Namespaced, names: {kind: Cup, plural: cups}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}, heat: {type: integer}, tea: {type: string}}}}}]}}
- sleep: 4
- make: {Cup: big, apiVersion: $NS.org/v1, size: 9, heat: 99}
- k: patch crd cups.$NS.org --type=json -p '[{"op":"add","path":"/spec/versions/0/schema/openAPIV3Schema/properties/size/maximum","value":5},{"op":"add","path":"/spec/versions/0/schema/openAPIV3Schema/properties/heat/x-kubernetes-validations","value":[{"rule":"self < 90"}]}]'
- sleep: 2
- k: patch cup big --type=merge -p '{"tea":"green"}'
- k: patch cup big --type=merge -p '{"size":8}'
  differs: A refusal lacks the warning about another rule that was only ratcheted.
  lines: ^Warning
- k: patch cup big --type=merge -p '{"heat":98}'
---
name: api-service
alone: discovery
cleanup: [delete apiservice v1.api-service.org]
steps:
- make: {APIService: v1.$NS.org, spec: {group: $NS.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1, insecureSkipTLSVerify: true, service: {name: tea, namespace: $NS}}}
  differs: The simulation warns that it forwards no requests to an APIService.
  lines: this cluster
- look: apiservices
- make: {Service: tea, spec: {selector: {app: tea}, ports: [{name: https, port: 80}]}}
- look: apiservices
- k: patch service tea --type=merge -p '{"spec":{"ports":[{"name":"https","port":443}]}}'
- look: apiservices
- make: {Namespace: $NS-old}
- k: delete namespace $NS-old --wait=false
- sleep: 12
- {look: namespaces/api-service-old, only: status}
- k: delete apiservice v1.$NS.org
- until: namespaces/api-service-old 0
---
name: field-owners-of-subresources
steps:
- {make: {Deployment: web, spec: {replicas: 0}}, by: apply --server-side --field-manager=git}
- k: patch deployment web --subresource=status -p '{"status":{"collisionCount":3}}'
- sleep: 2
- k: get deployment web --show-managed-fields -o jsonpath='{.metadata.managedFields[?(@.manager=="kubectl-patch")].fieldsV1}'
- k: get deployment web --show-managed-fields -o jsonpath='{.metadata.managedFields[?(@.manager=="kube-controller-manager")].subresource}'
- k: get deployment web -o jsonpath="{['kind','apiVersion']}"
- k: patch deployment web --type=merge -p '{"metadata":{"managedFields":[{}]}}'
- k: get deployment web --show-managed-fields -o jsonpath='{.metadata.managedFields}'
