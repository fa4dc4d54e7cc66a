name: service-named-ports
steps:
- make:
  - {Pod: old, labels: {app: web}, container: {ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]}}
  - {Pod: new, labels: {app: web}, container: {ports: [{name: http, containerPort: 8080}, {name: metrics, containerPort: 9090}]}}
  - {Pod: guest, labels: {app: web}}
- until: pods status.phase=Running 3
- make: {Service: web, spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: http, appProtocol: http}, {name: metrics, port: 9090, targetPort: metrics}]}}
- look: endpoints endpointslices
- k: delete pod guest new
- look: endpoints endpointslices
---
name: service-labels
steps:
- make: {Pod: web}
- until: pods status.phase=Running 1
- make: {Service: web, labels: {team: a}, spec: {selector: {app: web}, ports: [{port: 80}]}}
- until: endpointslices endpoints[].conditions.ready=true 1
- k: label service web team- tier=front
- look: endpoints endpointslices
- k: patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
- look: endpoints endpointslices
- k: delete service web
- look: endpoints endpointslices
---
name: service-edited-by-hand
steps:
- make: {Pod: web}
- until: pods status.phase=Running 1
- make: {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}
- sleep: 3
- k: patch endpoints web --type=json -p '[{"op":"replace","path":"/subsets/0/ports/0/port","value":81}]'
- k: patch endpointslice $(name endpointslices) --type=json -p '[{"op":"replace","path":"/ports/0/port","value":81}]'
- {look: endpoints endpointslices, only: ports}
- k: annotate service web touched=yes
- {look: endpoints, only: ports}
---
name: service-selector-removed
steps:
- make: {Pod: web}
- until: pods status.phase=Running 1
- make:
  - {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - {Service: away, spec: {type: ExternalName, externalName: example.com, selector: {app: web}}}
  - {Service: portless, spec: {clusterIP: None, selector: {app: web}}}
- look: endpoints endpointslices
- k: get endpoints,endpointslices
- k: patch service web --type=json -p '[{"op":"remove","path":"/spec/selector"}]'
- {look: endpoints/web endpointslices/web.*, omit: trigger}
---
name: service-mirroring
steps:
- make:
  - {Service: db, spec: {ports: [{name: sql, port: 5432}]}}
  - Endpoints: db
    labels: {team: a}
    meta: {annotations: {note: copied}}
    subsets:
    - {addresses: [{ip: 192.168.7.7, hostname: one}, {ip: "2001:db8::7"}], notReadyAddresses: [{ip: 192.168.7.8}], ports: [{name: sql, port: 5432}]}
- look: endpoints endpointslices
- k: label endpoints db endpointslice.kubernetes.io/skip-mirror=true
- look: endpointslices
---
name: service-endpoint-rules
steps:
- make: {Endpoints: loopback, subsets: [{addresses: [{ip: 127.0.0.1}], ports: [{port: 80}]}]}
- make: {Endpoints: link, subsets: [{addresses: [{ip: 169.254.169.254}], ports: [{port: 80}]}]}
- make: {Endpoints: name, subsets: [{addresses: [{ip: db.example.com}], ports: [{port: 80}]}]}
- make: {Endpoints: ports, subsets: [{addresses: [{ip: 192.168.7.7}], ports: [{port: 80}, {port: 81}]}]}
- make: {EndpointSlice: loopback, addressType: IPv4, endpoints: [{addresses: [127.0.0.1]}]}
- make: {EndpointSlice: family, addressType: IPv6, endpoints: [{addresses: [192.168.7.7]}]}
- make: {EndpointSlice: bare, addressType: IPv4, endpoints: [{addresses: [192.168.7.7]}], ports: [{port: 80}]}
- look: endpointslices
- k: patch endpointslice bare -p '{"addressType":"FQDN"}'
---
name: service-warnings
steps:
- make: {Service: a, spec: {clusterIP: None, sessionAffinity: ClientIP, ports: [{port: 80}]}}
- make: {Service: b, spec: {clusterIP: None, externalIPs: [192.168.7.7], loadBalancerIP: 192.168.7.8, ports: [{port: 80}]}}
- make: {Service: c, spec: {externalName: example.com, ports: [{port: 80}]}}
- make: {Service: d, spec: {loadBalancerSourceRanges: [10.0.0.0/8], ports: [{port: 80}]}}
- make: {Service: e, spec: {loadBalancerClass: example.com/lb, allocateLoadBalancerNodePorts: true, healthCheckNodePort: 30999, ports: [{port: 80}]}}
- make: {Service: f, spec: {type: ExternalName, externalName: example.com, clusterIP: 10.96.7.9}}
- make: {Service: g, spec: {externalIPs: [127.0.0.1], ports: [{port: 80}]}}
- make: {Service: h, spec: {ports: [{port: 80, name: a}, {port: 80, name: b}]}}
---
name: service-zone-hints
steps:
- make:
  - {Pod: good, labels: {app: web}}
  - {Pod: unready, labels: {app: web}, container: {readinessProbe: {exec: {command: ["false"]}}}}
- until: pods status.phase=Running 2
- make: {Service: web, spec: {selector: {app: web}, ports: [{port: 80}], trafficDistribution: PreferSameZone}}
- until: endpointslices endpoints[].conditions.ready=true 1
- k: get endpointslices -o 'jsonpath={..hints}'
- k: patch service web -p '{"spec":{"trafficDistribution":null}}'
- {look: endpointslices, omit: metadata}
---
name: schedule-namespace-selector
nodes: true
steps:
- make: {Pod: leader, pod: {nodeSelector: {kubernetes.io/hostname: worker-2}}}
- make: {Pod: follower, pod: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: leader}}, namespaceSelector: {matchLabels: {team: $NS}}}]}}}}
- until: events reason=FailedScheduling 1
- k: label namespace $NS team=$NS
- k: delete pod follower
- make: {Pod: second, pod: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: leader}}, namespaceSelector: {matchLabels: {team: $NS}}}]}}}}
- until: pods status.phase=Running 2
- look: events
---
name: schedule-named-nodes
steps:
- make:
  - {Pod: absent, pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [nowhere]}]}]}}}}}
  - {Pod: conflict, pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [worker-1]}, {key: metadata.name, operator: In, values: [worker-2]}]}]}}}}}
  - {Pod: large, container: {resources: {requests: {cpu: "64"}}}, pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [worker-1]}]}]}}}}}
  - {Pod: disk, container: {resources: {requests: {ephemeral-storage: 1Pi}}}}
- look: events
---
name: schedule-runtime-rules
cleanup: [delete runtimeclass schedule-runtime-rules]
steps:
- make: {RuntimeClass: $NS, handler: runc, overhead: {podFixed: {cpu: "64"}}, scheduling: {nodeSelector: {kubernetes.io/os: linux}, tolerations: [{key: sandbox, operator: Exists}]}}
- sleep: 1
- make: {Pod: conflict, pod: {runtimeClassName: $NS, nodeSelector: {kubernetes.io/os: windows}}}
- make: {Pod: other, pod: {runtimeClassName: $NS, overhead: {cpu: 1m}}}
- make: {Pod: classless, pod: {overhead: {cpu: 1m}}}
- make: {Pod: heavy, pod: {runtimeClassName: $NS}}
- look: pods events
- k: patch runtimeclass $NS -p '{"handler":"other"}'
- make: {RuntimeClass: $NS-bad, handler: Not_A_Label}
---
name: schedule-device-claims
cleanup: [delete deviceclass schedule-device-claims]
steps:
- make:
  - {DeviceClass: $NS}
  - {ResourceClaimTemplate: gpu, spec: {metadata: {labels: {team: a}}, spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: $NS}}]}}}}
  - {ResourceClaim: classless, spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: absent}}]}}}
- sleep: 1
- make:
  - {Pod: trainer, pod: {resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]}}
  - {Pod: no-claim, pod: {resourceClaims: [{name: gpu, resourceClaimName: absent}]}}
  - {Pod: no-class, pod: {resourceClaims: [{name: gpu, resourceClaimName: classless}]}}
  - {Pod: no-template, pod: {resourceClaims: [{name: gpu, resourceClaimTemplateName: absent}]}}
- look: resourceclaims
- {look: pods, only: status}
- {look: events, omit: "trainer.*ResourceClaim not created yet"}
- k: get pod trainer -o jsonpath={.status.resourceClaimStatuses}
- k: delete pod trainer
- until: resourceclaims 1
---
name: volume-topologies
nodes: true
cleanup: [delete storageclass volume-topologies, delete pv volume-topologies-zone volume-topologies-local --wait=false]
steps:
- make:
  - {StorageClass: $NS, provisioner: example.com/absent, volumeBindingMode: WaitForFirstConsumer, allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [z]}]}]}
  - {PersistentVolumeClaim: far, spec: {storageClassName: $NS, accessModes: &m [ReadWriteOnce], resources: &r {requests: {storage: 1Gi}}}}
  - {PersistentVolume: $NS-zone, labels: {topology.kubernetes.io/zone: z}, spec: {storageClassName: $NS-zone, capacity: {storage: 1Gi}, accessModes: *m, hostPath: {path: /data}}}
  - {PersistentVolumeClaim: zone, spec: {storageClassName: $NS-zone, accessModes: *m, resources: *r}}
  - {PersistentVolume: $NS-local, spec: {storageClassName: $NS-local, capacity: {storage: 1Gi}, accessModes: *m, local: {path: /data}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]}}}}
  - {PersistentVolumeClaim: local, spec: {storageClassName: $NS-local, accessModes: *m, resources: *r}}
- until: persistentvolumeclaims status.phase=Bound 2
- make:
  - {Pod: far, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: far}}]}}
  - {Pod: zone, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: zone}}]}}
  - {Pod: local, pod: {nodeSelector: {kubernetes.io/hostname: worker-2}, volumes: [{name: v, persistentVolumeClaim: {claimName: local}}]}}
- {look: events, only: FailedScheduling}
---
name: volume-direct-disks
steps:
- make: {Pod: first, pod: &p {nodeSelector: {kubernetes.io/hostname: worker-1}, volumes: [{name: v, iscsi: {targetPortal: "192.168.7.7:3260", iqn: "iqn.2001-04.com.example:disk", lun: 0}}]}}
  differs: &disk The simulation warns that it mounts an empty folder instead of the disk.
  lines: this cluster stores
- until: events reason=Scheduled 1
- {make: {Pod: second, pod: *p}, differs: *disk, lines: this cluster stores}
- {look: events, only: FailedScheduling}
---
name: volume-named
cleanup: [delete pv volume-named --wait=false]
steps:
- make: {PersistentVolume: $NS, spec: {storageClassName: $NS, capacity: {storage: 1Gi}, accessModes: &m [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete, hostPath: {path: /data}}}
- until: persistentvolumes status.phase=Available 1
- make:
  - {PersistentVolumeClaim: large, spec: {storageClassName: $NS, volumeName: $NS, accessModes: *m, resources: {requests: {storage: 2Gi}}}}
  - {PersistentVolumeClaim: absent, spec: {storageClassName: $NS, volumeName: absent, accessModes: *m, resources: &r {requests: {storage: 1Gi}}}}
- sleep: 2
- k: delete pvc large
- make: {PersistentVolumeClaim: first, spec: &c {storageClassName: $NS, volumeName: $NS, accessModes: *m, resources: *r}}
- until: persistentvolumeclaims status.phase=Bound 1
- make: {PersistentVolumeClaim: second, spec: *c}
- look: persistentvolumes persistentvolumeclaims events
- k: delete pvc second first
- until: persistentvolumes status.phase=Failed 1
- look: persistentvolumes
- k: patch pv $NS -p '{"spec":{"claimRef":null}}'
- until: persistentvolumes status.phase=Available 1
- look: persistentvolumes
---
name: volume-foreign-claim
steps:
- make: {PersistentVolumeClaim: web-scratch, spec: &c {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- sleep: 1
- make: {Pod: web, pod: {volumes: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: *c}}}]}}
- {look: events, only: ^Pod}
- k: delete pvc web-scratch
- until: pods status.phase=Running 1
---
name: volume-one-pod
steps:
- make: {PersistentVolumeClaim: data, spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}}
- make: {Pod: first, pod: &p {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
- until: pods status.phase=Running 1
- make: {Pod: second, pod: *p}
- {look: pods/second, only: status}
- k: delete pod first
- until: pods/second status.phase=Running 1
---
name: volume-comes-later
cleanup: [delete pv volume-comes-later volume-comes-later-gold --wait=false]
lasts: 40
steps:
- make:
  - {PersistentVolumeClaim: named, spec: {storageClassName: $NS, volumeName: $NS, accessModes: &m [ReadWriteOnce], resources: &r {requests: {storage: 1Gi}}}}
  - {PersistentVolumeClaim: picky, spec: {storageClassName: $NS, selector: {matchLabels: {tier: gold}}, accessModes: *m, resources: *r}}
- sleep: 2
- make:
  - {PersistentVolume: $NS, spec: &v {storageClassName: $NS, capacity: {storage: 1Gi}, accessModes: *m, hostPath: {path: /data}}}
  - {PersistentVolume: $NS-gold, spec: *v}
- until: persistentvolumeclaims status.phase=Bound 1
- k: label pv $NS-gold tier=gold
- until: persistentvolumeclaims status.phase=Bound 2
- look: persistentvolumes persistentvolumeclaims events
---
name: volume-access-modes
cleanup: [delete pv volume-access-modes-many volume-access-modes-once --wait=false]
steps:
- make:
  - {PersistentVolume: $NS-many, spec: {storageClassName: $NS, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce, ReadWriteMany], hostPath: {path: /many}}}
  - {PersistentVolume: $NS-once, spec: {storageClassName: $NS, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /once}}}
- until: persistentvolumes status.phase=Available 2
- make: {PersistentVolumeClaim: data, spec: {storageClassName: $NS, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: persistentvolumeclaims status.phase=Bound 1
- k: get pvc
---
name: volume-lost
cleanup: [delete pv volume-lost --wait=false]
lasts: 40
steps:
- make:
  - &v {PersistentVolume: $NS, spec: {storageClassName: $NS, capacity: {storage: 1Gi}, accessModes: &m [ReadWriteOnce], hostPath: {path: /data}}}
  - {PersistentVolumeClaim: data, spec: {storageClassName: $NS, accessModes: *m, resources: {requests: {storage: 1Gi}}}}
- until: persistentvolumeclaims status.phase=Bound 1
- k: delete pv $NS --wait=false
- k: patch pv $NS -p '{"metadata":{"finalizers":null}}'
- until: persistentvolumeclaims status.phase=Lost 1
- make: {Pod: user, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
- look: persistentvolumeclaims
- look: pods
  differs: In 1.34 the message ends with "not found", not with preemption. We could not confirm that 1.37 differs.
  lines: PodScheduled..message
- k: get pvc
- make: *v
- until: persistentvolumeclaims status.phase=Bound 1
- look: persistentvolumes persistentvolumeclaims
---
name: volume-local-first-consumer
nodes: true
cleanup: [delete storageclass volume-local-first-consumer, delete pv volume-local-first-consumer --wait=false]
steps:
- make:
  - {StorageClass: $NS, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
  - {PersistentVolume: $NS, spec: {storageClassName: $NS, capacity: {storage: 1Gi}, accessModes: &m [ReadWriteOnce], local: {path: /tmp}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-2]}]}]}}}}
  - {PersistentVolumeClaim: one, spec: &c {storageClassName: $NS, accessModes: *m, resources: {requests: {storage: 1Gi}}}}
  - {PersistentVolumeClaim: two, spec: *c}
- until: persistentvolumes status.phase=Available 1
- make: {Pod: one, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: one}}]}}
- until: events reason=Scheduled 1
- make: {Pod: two, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: two}}]}}
- look: persistentvolumes persistentvolumeclaims
- {look: events, only: ^Pod}
---
name: volume-finished-pod
steps:
- make: {PersistentVolumeClaim: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- make: {Pod: done, run: exit 0, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
- until: pods status.phase=Succeeded 1
- k: delete pvc data --wait=false
- {look: persistentvolumeclaims, only: finalizers|phase}
- k: delete pod done
- until: persistentvolumeclaims 0
---
name: service-finished-pods
steps:
- make:
  - {Service: web, spec: {selector: {app: web}, publishNotReadyAddresses: true, ports: [{port: 53, protocol: UDP, name: udp}, {port: 53, name: tcp}]}}
  - {Pod: done, labels: {app: web}, run: exit 0}
  - {Pod: slow, labels: {app: web}, container: {lifecycle: {preStop: {sleep: {seconds: 15}}}}}
- until: pods status.phase=Succeeded 1
- until: pods status.phase=Running 1
- k: delete pod slow --wait=false
- {look: endpoints endpointslices, omit: metadata}
---
name: service-recreated
steps:
- make: [{Pod: web}, &s {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}]
- until: endpointslices endpoints[].conditions.ready=true 1
- look: endpoints endpointslices
- k: delete service web --cascade=orphan
- {look: endpoints endpointslices, only: of them|owner}
- make: *s
- {look: endpoints endpointslices, only: of them|owner}
- k: patch service web -p '{"spec":{"type":"ExternalName","externalName":"example.com"}}'
- {look: services endpoints endpointslices, only: of them|spec}
---
name: service-node-ports
steps:
- make: {Service: a, spec: {type: NodePort, selector: {app: a}, ports: [{name: x, port: 80, nodePort: 30011}]}}
- make: {Service: b, spec: {type: NodePort, selector: {app: a}, ports: [{port: 80, nodePort: 30011}]}}
- make: {Service: c, spec: {type: NodePort, selector: {app: a}, ports: [{name: x, port: 80, nodePort: 30012}, {name: z, port: 81, nodePort: 30012}]}}
- make: {Service: d, spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}}
- make: {Service: e, spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30011, ports: [{port: 80}]}}
- make: {Service: f, spec: {clusterIPs: [None], selector: {app: a}}}
- make: {Service: g, spec: {type: LoadBalancer, externalTrafficPolicy: Local, loadBalancerClass: example.com/a, healthCheckNodePort: 30013, ports: [{port: 80}]}}
- k: patch service g -p '{"spec":{"healthCheckNodePort":30014,"loadBalancerClass":"example.com/b"}}'
- k: patch service a --type=merge -p '{"spec":{"ports":[{"name":"x","port":81}]}}'
- k: get service a -o jsonpath={.spec.ports[?(@.nodePort==30011)].port}
- {look: services, only: spec}
---
name: schedule-anti-affinity
steps:
- make: {Deployment: web, spec: {replicas: 4}, pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}}
- until: pods status.phase=Running 3
- make: {Pod: guest, labels: {app: web}}
- {look: events, only: FailedScheduling}
- k: scale deployment web --replicas=2
- sleep: 15
- look: pods
  only: of them|status
  differs: &hint 1.34 retries the guest only after five minutes; 1.35 does so at once (kubernetes/kubernetes#135325).
  lines: ^guest status
- k: scale deployment web --replicas=3
- {look: pods, only: of them|status, differs: *hint, lines: "^guest status|PodScheduled|Pending"}
- k: delete pod guest
- until: pods status.phase=Running 3
- look: deployments
---
name: schedule-toleration-added
steps:
- make: {Pod: picky, pod: {nodeSelector: {disk: tape}}}
- until: events reason=FailedScheduling 1
- k: patch pod picky --type=json -p '[{"op":"add","path":"/spec/tolerations/-","value":{"key":"team","operator":"Exists"}}]'
- {look: pods, only: status|generation}
