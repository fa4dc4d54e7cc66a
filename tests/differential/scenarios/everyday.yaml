name: deploy-undo-to-revision
steps:
- make: {Deployment: web, meta: {annotations: {kubernetes.io/change-cause: first, team: shop}}}
- until: deployments status.availableReplicas=1 1
- k: patch deployment web -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"second"}},"spec":{"template":{"spec":{"containers":[{"name":"app","image":"nginx:1.28"}]}}}}'
- until: replicasets status.replicas=0 1
- k: rollout undo deployment/web --to-revision=7
- k: rollout undo deployment/web --to-revision=2
- k: rollout undo deployment/web --to-revision=1
- until: deployments status.observedGeneration=3 status.replicas=1 status.updatedReplicas=1 1
- look: deployments replicasets events
- k: rollout history deployment/web
- k: describe deployment web
- k: get replicasets -o wide
---
name: deploy-bad-image-undone
steps:
- make: {Deployment: web, spec: {replicas: 4}}
- until: deployments status.availableReplicas=4 1
- k: set image deployment/web app=nginx:doesnotexist
- until: pods status.containerStatuses[app].state.waiting.reason=ImagePullBackOff 2
- look: deployments replicasets
- k: get deployments
- k: rollout status deployment/web --timeout=2s
- k: describe deployment web
- k: rollout undo deployment/web
- until: deployments status.availableReplicas=4 status.replicas=4 1
- look: deployments replicasets events
---
name: deploy-rollout-meets-quota
steps:
- make: {ResourceQuota: small, spec: {hard: {requests.cpu: 20m}}}
- until: resourcequotas status.used.requests.cpu=0 1
- make: {Deployment: web, container: {resources: {requests: {cpu: 10m}}}, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: set image deployment/web app=nginx:1.28
- look: deployments replicasets resourcequotas events
- k: get resourcequota
- k: patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
- until: deployments status.availableReplicas=2 status.updatedReplicas=2 status.replicas=2 1
- look: deployments replicasets resourcequotas
---
name: deploy-orphaned-and-made-again
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: delete deployment web --cascade=orphan
- look: replicasets
- make: {Deployment: web, container: {image: "nginx:1.28"}, spec: {replicas: 1}}
- until: replicasets status.replicas=0 1
- look: deployments replicasets pods events
- k: rollout history deployment/web
---
name: deploy-replicaset-deleted
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: set env deployment/web MODE=b
- until: deployments status.observedGeneration=2 status.replicas=2 status.updatedReplicas=2 1
- k: delete replicasets --field-selector=status.replicas=0
- k: patch deployment web -p '{"spec":{"revisionHistoryLimit":0}}'
- until: replicasets 1
- k: delete replicasets --all
- sleep: 3
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
- k: rollout history deployment/web
- k: rollout undo deployment/web
- k: scale replicaset $(name replicasets) --replicas=0
- sleep: 3
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
---
name: deploy-never-ready
steps:
- make:
  - {Deployment: web, container: {readinessProbe: {exec: {command: ["false"]}}}, spec: {replicas: 2}}
  - {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}
- until: pods status.phase=Running 2
- look: deployments endpoints endpointslices
- k: get endpoints,deployments
- k: describe service web
- k: patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
- until: deployments status.availableReplicas=2 status.replicas=2 1
- look: deployments replicasets endpoints events
---
name: deploy-strategy-changes
steps:
- make: {Deployment: web, spec: {replicas: 3, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 10%}}}}
- until: deployments status.availableReplicas=3 1
- k: set image deployment/web app=nginx:doesnotexist
- look: deployments replicasets
- k: patch deployment web --type=merge -p '{"spec":{"strategy":{"type":"Recreate"}}}'
- k: patch deployment web --type=merge -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
- sleep: 5
# In 1.34 nothing tells the controller that the old pods are gone while a new one exists.
- look: replicasets
  only: replicas
  differs: The new ReplicaSet grows as soon as the old pods are gone. We could not confirm that it does in 1.37.
  lines: HASH2 (spec|status).replicas
- k: label deployment web checked=again
- until: pods status.containerStatuses[app].state.waiting.reason=ImagePullBackOff 3
- look: deployments replicasets events
- k: describe deployment web
---
name: replicaset-template-changes
steps:
- make: {ReplicaSet: web, container: {image: "nginx:doesnotexist"}, spec: {replicas: 2}}
- until: pods status.containerStatuses[app].state.waiting.reason=ImagePullBackOff 2
- k: set image replicaset/web app=nginx:1.27
- look: replicasets pods
- k: rollout status replicaset/web
- k: rollout restart replicaset/web
- k: scale replicaset web --current-replicas=3 --replicas=4
- k: scale replicaset web --replicas=3
- until: replicasets status.readyReplicas=1 1
- k: describe replicaset web
- k: scale replicaset web --replicas=1
- until: pods 1
- look: replicasets pods events
---
name: statefulset-restart-and-undo
steps:
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db}}
- until: statefulsets status.readyReplicas=2 1
- k: set image statefulset/db app=nginx:1.28
- until: statefulsets status.observedGeneration=2 status.currentReplicas=2 status.updatedReplicas=2 status.readyReplicas=2 1
- k: rollout status statefulset/db
- k: rollout undo statefulset/db
- until: statefulsets status.observedGeneration=3 status.currentReplicas=2 status.updatedReplicas=2 status.readyReplicas=2 1
- look: statefulsets controllerrevisions pods
- k: rollout history statefulset/db
- k: get controllerrevisions
- k: rollout pause statefulset/db
- k: describe statefulset db
---
name: statefulset-claim-never-binds
steps:
- make:
    StatefulSet: db
    container: {volumeMounts: [{name: data, mountPath: /data}]}
    spec:
      replicas: 2
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {storageClassName: absent, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: pods status.conditions[PodScheduled].status=False 1
- look: statefulsets pods persistentvolumeclaims events
- k: get statefulsets,pods,persistentvolumeclaims
- k: describe statefulset db
- k: describe persistentvolumeclaim data-db-0
- k: delete statefulset db
- look: pods persistentvolumeclaims
---
name: statefulset-parallel-min-ready
steps:
- make:
  - {StatefulSet: db, spec: {replicas: 3, serviceName: db, podManagementPolicy: Parallel, minReadySeconds: 600}}
  - {Service: db, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}}
- until: statefulsets status.readyReplicas=3 1
- look: statefulsets endpoints
# The next scenario does this without a partition.
- k: patch statefulset db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":2}}}}'
- k: set image statefulset/db app=nginx:1.28
- until: statefulsets status.updatedReplicas=1 status.readyReplicas=3 1
- look: statefulsets pods
- k: rollout status statefulset/db --watch=false
- k: scale statefulset db --replicas=0
- until: pods 0
- look: statefulsets endpoints controllerrevisions
---
name: statefulset-parallel-unavailable
steps:
- make: {StatefulSet: db, spec: {replicas: 3, podManagementPolicy: Parallel, minReadySeconds: 600}}
- until: statefulsets status.readyReplicas=3 1
- k: set image statefulset/db app=nginx:1.28
- sleep: 15
- look: statefulsets pods
  settled: true
  differs: &at-once 1.37 replaces all unavailable pods at once, and 1.34 only one (kubernetes/kubernetes#137666).
  lines: status.(current|updated)Re|^db-[01] .*(revision-hash|image)
- {k: rollout status statefulset/db --watch=false, differs: *at-once}
---
name: statefulset-parallel-repaired
steps:
- make: {StatefulSet: db, spec: {replicas: 3, podManagementPolicy: Parallel}, container: {image: "nginx:doesnotexist"}}
- until: pods 3
- sleep: 4
- k: set image statefulset/db app=nginx:1.28
- sleep: 20
- {look: statefulsets pods, settled: true}
---
name: statefulset-pod-evicted
steps:
- make:
  - {StatefulSet: db, spec: {replicas: 3, podManagementPolicy: OrderedReady}}
  - {PodDisruptionBudget: db, spec: {maxUnavailable: 34%, selector: {matchLabels: {app: db}}}}
- until: poddisruptionbudgets status.currentHealthy=3 1
- k: get poddisruptionbudgets
- k: delete pod db-1 --force --grace-period=0
- sleep: 2
- until: statefulsets status.readyReplicas=3 1
- k: set image pod/db-0 app=nginx:1.28
- look: statefulsets poddisruptionbudgets
- k: describe poddisruptionbudget db
- k: scale statefulset db --replicas=1
- until: pods 1
- look: statefulsets poddisruptionbudgets events
---
name: daemonset-bad-image-undone
steps:
- make: {DaemonSet: agent}
- until: daemonsets status.numberReady=3 1
- k: set image daemonset/agent app=nginx:doesnotexist
- until: pods status.containerStatuses[app].state.waiting.reason=ImagePullBackOff 1
- look: daemonsets
- k: get daemonsets -o wide
- k: rollout status daemonset/agent --watch=false
- k: describe daemonset agent
- k: rollout undo daemonset/agent
- until: daemonsets status.numberReady=3 status.updatedNumberScheduled=3 1
- look: daemonsets controllerrevisions pods events
- k: rollout history daemonset/agent
- k: scale daemonset agent --replicas=2
---
name: daemonset-does-not-fit
steps:
- make: {DaemonSet: agent, container: {resources: {requests: {memory: 100Gi}}}, pod: {nodeSelector: {kubernetes.io/hostname: worker-2}}}
- until: pods status.conditions[PodScheduled].status=False 1
- look: daemonsets pods events
- k: set resources daemonset/agent --requests=memory=10Mi
- until: daemonsets status.numberReady=1 1
- look: daemonsets pods
- k: delete daemonset agent --cascade=orphan
- look: pods controllerrevisions
---
name: job-cannot-pull
steps:
- make: {Job: work, container: {image: "busybox:doesnotexist"}, spec: {completions: 3, parallelism: 2}}
- until: pods status.containerStatuses[app].state.waiting.reason=ImagePullBackOff 2
- look: jobs pods
- k: get jobs
- k: scale job work --replicas=1
- k: patch job work -p '{"spec":{"completions":1}}'
- k: patch job work -p '{"spec":{"activeDeadlineSeconds":1}}'
- until: jobs status.conditions[Failed].status=True 1
- look: jobs pods events
- k: get jobs
- k: describe job work
---
name: job-changed-after-its-end
steps:
- make: {Job: work, run: exit 0, spec: {completions: 2, parallelism: 5}}
- until: jobs status.conditions[Complete].status=True 1
- k: wait --for=condition=complete job/work
- k: delete pods --all
- k: patch job work -p '{"spec":{"suspend":true,"parallelism":1}}'
- look: jobs pods events
- k: get jobs -o wide
- k: patch job work -p '{"spec":{"ttlSecondsAfterFinished":0}}'
- until: jobs 0
---
name: job-fails-beside-running-pods
steps:
- make: {Job: work, run: sleep 600; exit 0, spec: {completions: 3, parallelism: 3, backoffLimit: 0}}
- until: jobs status.ready=3 1
- k: describe job work
- k: delete pod $(name pods) --force --grace-period=0 --wait=false
- until: jobs status.conditions[Failed].status=True 1
- look: jobs pods events
- k: get jobs
---
name: cronjob-suspended-and-deleted
steps:
- make: {CronJob: nightly, run: exit 1, spec: {schedule: "0 3 1 6 *", timeZone: Europe/Berlin, failedJobsHistoryLimit: 0, concurrencyPolicy: Forbid}}
- k: patch cronjob nightly -p '{"spec":{"suspend":true,"jobTemplate":{"spec":{"backoffLimit":0}}}}'
- k: get cronjobs -o wide
- k: describe cronjob nightly
- k: create job once --from=cronjob/nightly
- until: jobs 0
- look: cronjobs jobs pods events
- k: patch cronjob nightly -p '{"spec":{"failedJobsHistoryLimit":1}}'
- k: create job twice --from=cronjob/nightly
- until: jobs status.conditions[Failed].status=True 1
- look: jobs
- k: delete cronjob nightly --cascade=orphan
- look: jobs pods
---
name: namespace-deleted-with-application
steps:
- k: create namespace $NS-shop
- until: serviceaccounts/default@namespace-deleted-with-application-shop 1
- k: create deployment web --image=nginx:1.27 --replicas=2 -n $NS-shop
- k: expose deployment web --port=80 -n $NS-shop
- k: create quota counts --hard=pods=5,services=1 -n $NS-shop
- until: resourcequotas@namespace-deleted-with-application-shop status.used.pods=2 1
- k: describe namespace $NS-shop
- k: delete namespace $NS-shop --wait=false
- k: get namespace $NS-shop
- k: create configmap late -n $NS-shop
- until: namespaces/.*-application-shop 0
- k: get all -n $NS-shop
- k: create configmap late -n $NS-shop
---
name: quota-counts-objects
steps:
- make: {ResourceQuota: counts, spec: {hard: {count/deployments.apps: "1", count/replicasets.apps: "2", services.nodeports: "1", services.loadbalancers: "0", configmaps: "1", count/jobs.batch: "0", requests.storage: 1Gi}}}
- until: resourcequotas status.used.configmaps=1 1
- k: create deployment web --image=nginx:1.27
- k: create deployment other --image=nginx:1.27
- k: create configmap settings
- k: create job work --image=busybox:1.36
- k: create service nodeport two --tcp=80 --tcp=81
- k: expose deployment web --port=80 --type=LoadBalancer
- k: expose deployment web --port=80 --type=NodePort
- make: {PersistentVolumeClaim: big, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1500Mi}}}}
- look: resourcequotas
- k: describe resourcequota counts
- k: delete deployment,service web
- look: resourcequotas
- k: get resourcequotas
---
name: quota-needs-defaults
steps:
- make: {ResourceQuota: compute, spec: {hard: {requests.cpu: 100m, limits.memory: 100Mi}}}
- until: resourcequotas status.used.requests.cpu=0 1
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.conditions[ReplicaFailure].status=True 1
- look: deployments replicasets events
- make: {LimitRange: defaults, spec: {limits: [{type: Container, default: {cpu: 20m, memory: 40Mi}}]}}
- until: deployments status.availableReplicas=2 1
- look: deployments pods resourcequotas limitranges
- k: patch resourcequota compute -p '{"spec":{"hard":{"limits.memory":"50Mi"}}}'
- look: resourcequotas
- k: run extra --image=nginx:1.27
- k: describe namespace $NS
---
name: service-blue-green
steps:
- make:
  - {Deployment: blue, labels: {app: web, track: blue}, container: {ports: [{name: http, containerPort: 80}]}}
  - {Deployment: green, labels: {app: web, track: green}, container: {ports: [{name: http, containerPort: 8080}]}}
- until: deployments status.availableReplicas=1 2
- k: expose deployment blue --name=web --port=80 --target-port=http --session-affinity=ClientIP
- look: services endpoints endpointslices
- k: set selector service web app=web,track=green
- look: endpoints endpointslices
- k: describe service web
- k: scale deployment green --replicas=0
- until: pods 1
- look: endpoints endpointslices
- k: get services,endpoints,endpointslices -o wide
- k: describe endpoints web
- k: delete service web
- look: endpoints endpointslices
---
name: volume-retained-and-reused
cleanup: [delete persistentvolume volume-retained-and-reused --wait=false]
steps:
- make:
  - {PersistentVolume: $NS, spec: {storageClassName: $NS, capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce, ReadOnlyMany], hostPath: {path: /mnt/data}}}
  - {PersistentVolumeClaim: first, spec: {storageClassName: $NS, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: persistentvolumeclaims status.phase=Bound 1
- k: get persistentvolumeclaims -o wide
- k: delete persistentvolumeclaim first
- until: persistentvolumes status.phase=Released 1
- make: {PersistentVolumeClaim: first, spec: {storageClassName: $NS, volumeName: $NS, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- look: persistentvolumes persistentvolumeclaims
- k: describe persistentvolume $NS
- k: patch persistentvolume $NS --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
- until: persistentvolumeclaims status.phase=Bound 1
- look: persistentvolumes persistentvolumeclaims
- k: delete persistentvolume $NS --wait=false
- k: get persistentvolume $NS
---
name: volume-claim-comes-after-pod
steps:
- make: {Deployment: web, pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
- until: pods status.conditions[PodScheduled].status=False 1
- look: pods events
- make: {PersistentVolumeClaim: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: deployments status.availableReplicas=1 1
- k: delete persistentvolumeclaim data --wait=false
- k: get persistentvolumeclaims
- k: scale deployment web --replicas=2
- until: pods status.conditions[PodScheduled].status=False 1
- look: pods
- k: scale deployment web --replicas=0
- until: persistentvolumeclaims 0
---
name: schedule-rollout-blocked-by-anti-affinity
steps:
- make:
    Deployment: web
    spec: {replicas: 3}
    pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}
- until: deployments status.availableReplicas=3 1
- k: rollout restart deployment/web
- until: pods status.conditions[PodScheduled].status=False 1
- look: deployments pods
- k: get pods -o wide --field-selector=status.phase=Pending
- k: patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
- until: deployments status.availableReplicas=3 status.updatedReplicas=3 status.replicas=3 1
- look: deployments replicasets
---
name: gc-service-owned-by-deployment
steps:
- make: {Deployment: web, container: {lifecycle: {preStop: {sleep: {seconds: 12}}}}}
- until: deployments status.availableReplicas=1 1
- make:
  - {Service: web, meta: {ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: $(uid deployments)}]}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - {ConfigMap: held, meta: {finalizers: [example.com/hold], ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, blockOwnerDeletion: true, uid: $(uid deployments)}]}}
- sleep: 1
- k: delete deployment web --cascade=foreground --wait=false
- until: replicasets 0
- look: deployments services endpointslices configmaps/held
- k: scale deployment web --replicas=3
- look: deployments replicasets
- k: patch configmap held -p '{"metadata":{"finalizers":null}}'
- until: deployments 0
---
name: autoscaler-without-metrics-target
steps:
- make: {Deployment: web}
- until: deployments status.availableReplicas=1 1
- make: {HorizontalPodAutoscaler: lost, apiVersion: autoscaling/v2, spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: wbe}}}
- until: horizontalpodautoscalers status.conditions[AbleToScale].status=False 1
- look: horizontalpodautoscalers events
- k: get horizontalpodautoscalers
- k: describe horizontalpodautoscaler lost
- k: scale deployment web --replicas=0
- k: patch horizontalpodautoscaler lost -p '{"spec":{"scaleTargetRef":{"name":"web"}}}'
- until: horizontalpodautoscalers status.conditions[ScalingActive].status=False 1
- look: horizontalpodautoscalers deployments
---
name: cordon-with-workloads
alone: everyday
nodes: true
cleanup: [uncordon worker-1 worker-2 worker-3]
steps:
- k: cordon worker-1 worker-2 worker-3
- k: cordon worker-1
- until: nodes/worker-. spec.taints[node.kubernetes.io/unschedulable].effect=NoSchedule 3
- make: [{Deployment: web}, {DaemonSet: agent}, {Pod: pinned, pod: {nodeName: worker-1}}]
- until: pods status.phase=Running 4
- look: pods/web.* daemonsets
- k: uncordon worker-2
- until: deployments status.availableReplicas=1 1
- k: create pdb web --selector=app=web --min-available=1
- until: poddisruptionbudgets status.currentHealthy=1 1
- k: drain worker-2 --pod-selector='app in (web,agent)'
- k: drain worker-2 --pod-selector=app=web --timeout=3s
  unique: true
- k: drain worker-2 --pod-selector=app=web --disable-eviction
- k: drain worker-1 --pod-selector=app=pinned --force
- look: deployments poddisruptionbudgets pods/web.*
---
name: preemption-of-deployment
alone: everyday
cleanup: [delete priorityclass urgent patient]
steps:
- k: create priorityclass urgent --value=1000
- k: create priorityclass patient --value=2000 --preemption-policy=Never
- make:
  - {Deployment: web, container: {resources: {requests: {cpu: 1500m}}}, pod: {nodeSelector: {kubernetes.io/hostname: worker-1}}, spec: {replicas: 2}}
  - {PodDisruptionBudget: web, spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}
- until: poddisruptionbudgets status.currentHealthy=2 1
- make: {Pod: patient, container: {resources: {requests: {cpu: 1500m}}}, pod: {priorityClassName: patient, nodeSelector: {kubernetes.io/hostname: worker-1}}}
- look: pods/patient
- k: delete pod patient
- make: {Pod: high, container: {resources: {requests: {cpu: 1500m}}}, pod: {priorityClassName: urgent, nodeSelector: {kubernetes.io/hostname: worker-1}}}
- until: pods/high status.phase=Running 1
- look: deployments poddisruptionbudgets pods/high
- k: delete pod high
- until: deployments status.availableReplicas=2 1
- look: poddisruptionbudgets
---
name: taint-moves-workloads
alone: everyday-taint
nodes: true
cleanup: [taint node worker-3 maintenance-]
steps:
- make:
  - {StatefulSet: db, pod: {nodeSelector: {kubernetes.io/hostname: worker-3}}}
  - {Job: work, run: sleep 600; exit 0, pod: {terminationGracePeriodSeconds: 1, nodeSelector: {kubernetes.io/hostname: worker-3}}, spec: {backoffLimit: 0}}
  - {DaemonSet: agent}
  - {Pod: brief, pod: {nodeName: worker-3, tolerations: [{key: maintenance, operator: Exists, effect: NoExecute, tolerationSeconds: 4}]}}
  - {Pod: other-value, pod: {nodeName: worker-3, tolerations: [{key: maintenance, value: "no"}]}}
  - {Pod: stays, pod: {nodeName: worker-3, tolerations: [{operator: Exists}]}}
- until: pods status.phase=Running 8
- k: taint node worker-3 maintenance=yes:NoExecute
- k: taint node worker-3 maintenance=later:NoExecute
- until: pods/brief 0
- look: statefulsets jobs daemonsets pods/db-0|stays|other-value
  omit: ^stays .*PodScheduled  # a kubelet writes it
- k: taint node worker-3 maintenance:NoSchedule-
- k: taint node worker-3 maintenance:NoExecute-
- until: pods status.phase=Running 5
- look: statefulsets daemonsets
---
name: get-workloads-in-trouble
steps:
- make:
  - {ReplicationController: old, spec: {replicas: 0}}
  - {StatefulSet: db, spec: {replicas: 0}}
  - {DaemonSet: agent, pod: {nodeSelector: {disk: ssd, rack: a}}}
  - {Job: later, run: exit 0, spec: {suspend: true, parallelism: 2}}
  - {Service: outside, spec: {type: ExternalName, externalName: example.com}}
  - {Service: many, spec: {selector: {app: web}, externalIPs: [203.0.113.5], ports: [{name: a, port: 80}, {name: b, port: 53, protocol: UDP}]}}
  - {Service: portless, spec: {clusterIP: None, selector: {app: web}}}
  - {PodDisruptionBudget: all, spec: {selector: {}}}
  pause: 2
- make: {Deployment: web, container: {image: "nginx:doesnotexist"}}
- until: pods status.containerStatuses[app].state.waiting.reason=ImagePullBackOff 1
- sleep: 3
- k: get all -o wide
- k: get endpoints,endpointslices,poddisruptionbudgets
- k: describe endpoints
- k: describe endpointslices
- k: describe services
- k: describe daemonsets,jobs,replicationcontrollers,poddisruptionbudgets
- k: rollout status daemonset/agent
- k: rollout status statefulset/db
---
name: job-indexed-described
steps:
- make: {Job: work, run: exit $JOB_COMPLETION_INDEX, spec: {completionMode: Indexed, completions: 3, parallelism: 3, backoffLimitPerIndex: 0, ttlSecondsAfterFinished: 600, activeDeadlineSeconds: 600}}
- until: jobs status.conditions[Failed].status=True 1
- k: get jobs,pods
- k: describe job work
- k: wait --for=condition=complete job/work --timeout=1s
- k: delete pods --field-selector=status.phase=Failed
- look: jobs
---
name: job-meets-pod-quota
steps:
- make: {ResourceQuota: one, spec: {hard: {pods: "1", count/pods: "2"}}}
- until: resourcequotas status.used.pods=0 1
- make: {Job: work, run: exit 0, spec: {completions: 3}}
- until: jobs status.succeeded=2 1
- look: jobs resourcequotas
- k: describe resourcequota one
- k: delete job work
- until: pods 0
- look: resourcequotas
---
name: job-deadline-waits-for-pods
steps:
- make: {Job: work, run: sleep 600; exit 0, container: {lifecycle: {preStop: {sleep: {seconds: 14}}}}, spec: {podReplacementPolicy: Failed}}
- until: jobs status.ready=1 1
- k: patch job work -p '{"spec":{"activeDeadlineSeconds":1}}'
- until: jobs status.conditions[FailureTarget].status=True 1
- k: get jobs
- look: jobs
- until: jobs status.conditions[Failed].status=True 1
- look: jobs events
---
name: deploy-scaled-while-stuck
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: set image deployment/web app=nginx:doesnotexist
- look: replicasets
- k: scale deployment web --replicas=0
- look: deployments replicasets
- k: scale deployment web --replicas=2
- look: deployments replicasets events
- k: rollout history deployment/web --revision=1
- k: rollout undo deployment/web --dry-run=client
---
name: deploy-annotations-undone
steps:
- make: {Deployment: web}
- until: deployments status.availableReplicas=1 1
- k: rollout pause deployment/web
- k: rollout pause deployment/web
- k: rollout restart deployment/web
- k: set image deployment/web app=nginx:1.28
- k: annotate deployment web kubernetes.io/change-cause=newer ticket=7
- k: rollout undo deployment/web
- k: rollout status deployment/web --watch=false
- k: describe deployment web
- k: rollout resume deployment/web
- look: deployments replicasets
- k: rollout undo deployment/web
- look: deployments replicasets
- k: rollout undo deployment/web
- look: deployments replicasets
- k: rollout history deployment/web
---
name: daemonset-template-tolerations
steps:
- make: {DaemonSet: agent, pod: {hostNetwork: true, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]}}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}]}, spec: {minReadySeconds: 600}}
- until: daemonsets status.numberReady=1 1
- look: daemonsets pods
- k: rollout restart daemonset/agent
- sleep: 4
- look: daemonsets pods events
- k: rollout history daemonset/agent --revision=1
- k: delete controllerrevisions --all
- look: controllerrevisions daemonsets
  omit: HASH
---
name: statefulset-claim-deleted
steps:
- make:
    StatefulSet: db
    spec:
      volumeClaimTemplates:
      - {metadata: {name: data, labels: {tier: disk}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: statefulsets status.readyReplicas=1 1
- k: patch persistentvolumeclaim data-db-0 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
- k: delete persistentvolumeclaim data-db-0 --wait=false
- k: describe persistentvolumeclaim data-db-0
- k: scale statefulset db --replicas=0
- until: persistentvolumeclaims 0
- k: scale statefulset db --replicas=1
- until: statefulsets status.readyReplicas=1 1
- look: statefulsets persistentvolumeclaims
---
name: budget-beside-bare-pods
steps:
- make:
  - {Pod: bare, labels: {app: web}}
  - {Deployment: web, spec: {replicas: 2}}
- until: pods status.phase=Running 3
- make:
  - {PodDisruptionBudget: percent, spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}}
  - {PodDisruptionBudget: number, spec: {minAvailable: 5, selector: {matchExpressions: [{key: app, operator: Exists}]}}}
  - {PodDisruptionBudget: most, spec: {maxUnavailable: 5, selector: {matchLabels: {app: web}}}}
- look: poddisruptionbudgets
- k: get poddisruptionbudgets
- k: describe poddisruptionbudgets
- k: delete deployment web
- until: pods 1
# A change of a pod reaches only one of its budgets, chosen by chance.
- k: annotate poddisruptionbudgets --all checked=again
- look: poddisruptionbudgets
---
name: pod-label-removed
steps:
- make:
  - {Deployment: web}
  - {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}
- until: deployments status.availableReplicas=1 1
- k: label pods -l app=web app- --overwrite
- until: pods status.phase=Running 2
- look: replicasets pods
- k: get pods -L app
- k: label pods --all app=web --overwrite
- until: pods 1
- look: deployments replicasets pods events
---
name: schedule-several-reasons
steps:
- make:
  - {Pod: huge, container: {resources: {limits: {cpu: "64", memory: 1Ti, example.com/gpu: "1", ephemeral-storage: 1Pi}}}}
  - {Pod: init, pod: {initContainers: [{name: first, image: "nginx:1.27", resources: {requests: {cpu: "5"}}}]}}
  - {Pod: both, container: {resources: {requests: {cpu: "5"}}}, pod: {nodeSelector: {kubernetes.io/hostname: worker-1}}}
  - {Pod: friend, pod: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack, labelSelector: {matchLabels: {app: friend}}}]}}}}
  - {Pod: spread, pod: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]}}
- until: pods status.conditions[PodScheduled].status=False 5
- look: pods
- k: get pods -o wide
- k: describe pod init
- k: logs huge
- k: exec huge -- true
- k: delete pods --all
---
name: limit-range-meets-workloads
steps:
- make: {LimitRange: sizes, spec: {limits: [{type: Container, max: {cpu: 100m}, min: {memory: 10Mi}}, {type: Pod, max: {cpu: 150m}}, {type: PersistentVolumeClaim, max: {storage: 1Gi}}]}}
- sleep: 1
- k: describe limitrange sizes
- make:
  - {Deployment: web, container: {resources: {requests: {cpu: 200m}}}}
  - {Job: work, run: exit 0, container: {resources: {limits: {cpu: 200m}}}}
  - StatefulSet: db
    spec:
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
- sleep: 3
- look: deployments jobs statefulsets events
---
name: cronjob-described
steps:
- k: create cronjob report --image=nginx:1.27 --schedule=@yearly
- k: create job once --from=cronjob/report
- until: jobs status.ready=1 1
- k: set image cronjob/report report=nginx:1.28
- k: patch cronjob report -p '{"spec":{"startingDeadlineSeconds":30,"schedule":"0 0 31 2 *"}}'
- look: cronjobs jobs events
- k: get cronjobs,jobs
- k: describe job once
- k: delete cronjob report --cascade=foreground
- look: jobs pods
---
name: service-becomes-external-name
steps:
- make: {Deployment: web}
- until: deployments status.availableReplicas=1 1
- k: expose deployment web --port=80 --type=NodePort
- k: expose deployment web --port=80
- k: patch service web -p '{"spec":{"externalTrafficPolicy":"Local","ports":[{"port":81}]}}'
- k: patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
- k: describe service web
- k: patch service web -p '{"spec":{"type":"ExternalName","externalName":"example.com"}}'
- look: services endpoints endpointslices
- k: patch service web -p '{"spec":{"type":"ClusterIP"}}'
- look: services endpoints endpointslices
