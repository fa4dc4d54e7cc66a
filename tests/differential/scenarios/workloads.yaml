name: deploy-releases-replicaset
steps:
- make: {Deployment: web, spec: {replicas: 1}}
- until: deployments status.availableReplicas=1 1
- k: label replicaset $(name replicasets) app=other --overwrite
- until: pods status.phase=Running 2
- look: deployments replicasets
---
name: deploy-min-ready-changes
steps:
- make: {Deployment: web, spec: {replicas: 1}}
- until: deployments status.availableReplicas=1 1
- k: patch deployment web -p '{"spec":{"minReadySeconds":300}}'
- look: deployments replicasets
- k: patch deployment web -p '{"spec":{"minReadySeconds":0}}'
- look: deployments replicasets
---
name: deploy-created-paused
steps:
- make: {Deployment: web, spec: {replicas: 2, paused: true}}
- look: deployments replicasets
- k: rollout resume deployment/web
- until: deployments status.availableReplicas=2 1
- k: rollout pause deployment/web
- k: annotate deployment web team=shop
- look: deployments replicasets
- k: rollout resume deployment/web
- look: deployments
---
name: deploy-paused-after-deadline
steps:
- make: {Deployment: web, container: {image: "nginx:doesnotexist"}, spec: {progressDeadlineSeconds: 5}}
- until: deployments status.conditions[Progressing].reason=ProgressDeadlineExceeded 1
- k: rollout pause deployment/web
- look: deployments
- k: rollout resume deployment/web
- look: deployments
---
name: deploy-paused-cleans-up
steps:
- make: {Deployment: web}
- until: deployments status.availableReplicas=1 1
- k: set image deployment/web app=nginx:1.28
- {k: rollout status deployment/web, tail: 1}
- k: rollout pause deployment/web
- k: patch deployment web -p '{"spec":{"revisionHistoryLimit":0}}'
- look: deployments replicasets
---
name: deploy-without-deadline
steps:
- make: {Deployment: web, spec: {progressDeadlineSeconds: 2147483647}}
- until: deployments status.availableReplicas=1 1
- look: deployments
---
name: deploy-refused-replicaset
steps:
- make: {ResourceQuota: none, spec: {hard: {count/replicasets.apps: "0"}}}
- until: resourcequotas status.used.count/replicasets.apps=0 1
- make: {Deployment: web}
- until: events reason=ReplicaSetCreateError 1
- {look: deployments, omit: message}
- k: delete resourcequota none
- k: annotate deployment web retry=now
- until: deployments status.availableReplicas=1 1
- {look: events, only: ^Deployment}
---
name: deploy-recreate-returns
steps:
- make:
    Deployment: web
    container: {lifecycle: {preStop: {sleep: {seconds: 12}}}}
    spec: {strategy: {type: Recreate}}
- until: deployments status.availableReplicas=1 1
- k: set image deployment/web app=nginx:1.28
- {look: deployments replicasets, only: status|spec.replicas}
- {k: rollout status deployment/web, tail: 1}
- k: rollout undo deployment/web
- {look: deployments replicasets, only: status|spec.replicas|revision}
- {k: rollout status deployment/web, tail: 1}
---
name: deploy-many-events
steps:
- make: {ReplicaSet: web, spec: {replicas: 14}, pod: {nodeSelector: {disk: none}}}
- until: replicasets status.replicas=14 1
- sleep: 3
- k: get events --field-selector involvedObject.kind=ReplicaSet -o custom-columns=REASON:.reason,COUNT:.count
---
name: replicaset-ranks-by-node
nodes: true
steps:
- make: {Pod: alone, labels: {app: web}, pod: {nodeName: worker-1}}
- make: {Pod: twin, labels: {app: web}, pod: {nodeName: worker-2}}
- make: {Pod: other-twin, labels: {app: web}, pod: {nodeName: worker-2}}
- until: pods status.phase=Running 3
- sleep: 10
- make: {Pod: young, labels: {app: web}, pod: {nodeName: worker-3}}
- until: pods status.phase=Running 4
- make: {ConfigMap: owner}
- make:
    ReplicaSet: web
    meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, controller: true, uid: $(uid configmaps/owner)}]}
    spec: {replicas: 3}
- until: pods 3
- k: get pods -o custom-columns=NODE:.spec.nodeName
---
name: replicaset-leaves-owned-pod
steps:
- make: {ConfigMap: owner}
- make:
    Pod: friend
    labels: {app: web}
    meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: $(uid configmaps/owner)}]}
- make: {Pod: done, labels: {app: web}, run: exit 0}
- until: pods status.phase=Succeeded 1
- make: {ReplicationController: web, spec: {replicas: 1}}
- until: replicationcontrollers status.readyReplicas=1 1
- {look: pods, only: of them|owner}
- k: label pod friend app-
- {look: pods, only: of them|owner}
---
name: statefulset-adopts-and-releases
steps:
- make: {Pod: db-0, labels: {app: db}}
- make: {Pod: db-extra, labels: {app: db}}
- until: pods status.phase=Running 2
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db, updateStrategy: {type: OnDelete}}}
- until: statefulsets status.readyReplicas=2 1
- {look: statefulsets pods, only: of them|owner|labels|^db status}
- k: label pod db-1 app=other --overwrite
- {look: statefulsets pods, only: of them|owner|labels|^db status, quiet: 4}
---
name: statefulset-repairs-labels
steps:
- make: {StatefulSet: db, spec: {replicas: 1, serviceName: db}}
- until: statefulsets status.readyReplicas=1 1
- k: label pod db-0 statefulset.kubernetes.io/pod-name-
- {look: pods, only: labels}
- {look: events, only: ^StatefulSet}
---
name: statefulset-deleted-in-foreground
steps:
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db}}
- until: statefulsets status.readyReplicas=2 1
- k: patch pod db-0 -p '{"metadata":{"finalizers":["example.com/hold"]}}'
- k: delete statefulset db --cascade=foreground --wait=false
- until: pods status.phase=Succeeded 1
- {look: statefulsets, only: eplicas|Generation, quiet: 4}
- k: patch pod db-0 -p '{"metadata":{"finalizers":null}}'
- until: statefulsets 0
---
name: statefulset-claim-owners
lasts: 40
steps:
- make:
    StatefulSet: db
    spec:
      replicas: 2
      serviceName: db
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
- until: statefulsets status.readyReplicas=2 1
- k: patch pod db-1 -p '{"metadata":{"finalizers":["example.com/hold"]}}'
- k: scale statefulset db --replicas=1
- {look: persistentvolumeclaims, only: owner}
- k: patch pod db-1 -p '{"metadata":{"finalizers":null}}'
- until: persistentvolumeclaims 1
---
name: daemonset-releases-pod
steps:
- make: {DaemonSet: agent, pod: {nodeSelector: {kubernetes.io/hostname: worker-1}}}
- until: daemonsets status.numberReady=1 1
- k: label pod $(name pods) app=other --overwrite
- until: pods status.phase=Running 2
- {look: pods, only: of them|owner}
- k: label pods -l app=other app=agent --overwrite
- until: pods 1
- look: daemonsets
---
name: job-adopts-pod
steps:
- make: {Pod: stray, labels: {app: work}}
- until: pods status.phase=Running 1
- make: {Job: work, spec: {manualSelector: true, selector: {matchLabels: {app: work}}}}
- until: jobs status.ready=1 1
- {look: pods, only: of them|owner|finalizers}
- look: jobs
---
name: job-orphans-pods
steps:
- make: {Job: work}
- until: jobs status.ready=1 1
- k: delete job work --cascade=orphan
- {look: pods, only: of them|owner|finalizers|phase}
---
name: job-managed-by-another
steps:
- make:
  - {Job: foreign, run: exit 0, spec: {managedBy: example.com/queue}}
  - {Job: own, run: exit 0, spec: {managedBy: kubernetes.io/job-controller}}
- until: jobs status.conditions[Complete].status=True 1
- {look: jobs, only: status}
---
name: job-without-work
steps:
- make:
  - {Job: none, run: exit 0, spec: {completions: 0}}
  - {Job: idle, run: exit 0, spec: {parallelism: 0}}
- look: jobs events
---
name: job-refused-pods
steps:
- make: {Job: work, pod: {serviceAccountName: robot}}
- until: events reason=FailedCreate 1
- look: jobs events
---
name: job-suspended-while-running
steps:
- make: {Job: work, spec: {parallelism: 2}}
- until: jobs status.ready=2 1
- k: patch job work -p '{"spec":{"suspend":true}}'
- until: pods 0
- {look: jobs, omit: startTime}
- {look: events, only: ^Job}
---
name: job-success-policy
steps:
- make:
    Job: work
    run: exit $JOB_COMPLETION_INDEX
    spec: {completions: 2, parallelism: 1, completionMode: Indexed, successPolicy: {rules: [{succeededIndexes: "0"}]}}
- until: jobs status.conditions[Complete].status=True 1
- look: jobs
- {look: events, only: ^Job}
---
name: cronjob-replaces
lasts: 140
steps:
- make: {CronJob: tick, spec: {schedule: "* * * * *", concurrencyPolicy: Replace}}
- {until: jobs status.ready=1 1, seconds: 90}
- look: cronjobs
- {until: events reason=SuccessfulDelete 1, seconds: 90}
- k: patch cronjob tick -p '{"spec":{"suspend":true}}'
- until: jobs status.ready=1 1
- k: delete jobs --all
- look: cronjobs
- {look: events, only: ^CronJob}
---
name: budget-of-jobs
steps:
- make: {Job: work}
- until: jobs status.ready=1 1
- make: {PodDisruptionBudget: work, spec: {maxUnavailable: 1, selector: {matchLabels: {app: work}}}}
- look: poddisruptionbudgets
- {look: events, only: ^PodDis}
---
name: budget-follows-scale
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- make: {PodDisruptionBudget: web, spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}}
- until: deployments status.availableReplicas=2 1
- k: scale deployment web --replicas=3
- until: deployments status.availableReplicas=3 1
- look: poddisruptionbudgets
---
name: custom-resource-scaled
cleanup: [delete crd herds.custom-resource-scaled.example.com --wait=false]
lasts: 100
steps:
- make:
    CustomResourceDefinition: herds.$NS.example.com
    spec:
      group: $NS.example.com
      scope: Namespaced
      names: {kind: Herd, plural: herds}
      versions:
      - name: v1
        served: true
        storage: true
        subresources:
          scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .spec.selector}
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
- until: customresourcedefinitions status.conditions[Established].status=True 1
- make: {Herd: cows, apiVersion: $NS.example.com/v1, spec: {size: 1, selector: app=cow}}
- sleep: 35
- make: {HorizontalPodAutoscaler: cows, spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: $NS.example.com/v1, kind: Herd, name: cows}}}
- until: horizontalpodautoscalers status.desiredReplicas=2 1
- k: get herd cows -o jsonpath={.spec.size}
---
name: autoscaler-ambiguous
lasts: 50
steps:
- make: {Deployment: web}
- until: deployments status.availableReplicas=1 1
- make:
  - {HorizontalPodAutoscaler: one, spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
  - {HorizontalPodAutoscaler: two, spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
- until: horizontalpodautoscalers status.conditions[ScalingActive].reason=AmbiguousSelector 2
- {look: horizontalpodautoscalers, only: status}
- {look: events, only: ^Horizontal, omit: Metric\b|invalid metrics}
---
name: autoscaler-odd-targets
lasts: 50
steps:
- make: [{DaemonSet: agent, pod: {nodeSelector: {disk: none}}}, {Deployment: web}, {Deployment: idle, spec: {replicas: 0}}]
- make:
  - {HorizontalPodAutoscaler: agent, spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: DaemonSet, name: agent}}}
  - {HorizontalPodAutoscaler: typo, spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deploymnet, name: web}}}
  - {HorizontalPodAutoscaler: idle, spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: idle}}}
  - HorizontalPodAutoscaler: queue
    spec:
      maxReplicas: 4
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      metrics: [{type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "10"}}}]
- until: horizontalpodautoscalers status.conditions[AbleToScale].status=.* 4
- {look: horizontalpodautoscalers, only: status}
- {look: events, only: ^Horizontal}
---
name: gc-lease
steps:
- make: {ConfigMap: owner}
- make:
    Lease: held
    meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: $(uid configmaps/owner)}]}
- k: delete configmap owner
- {until: leases 0, seconds: 20}
---
name: gc-foreground-shared
steps:
- make: [{ConfigMap: first}, {ConfigMap: second}]
- make:
  - ConfigMap: shared
    meta:
      ownerReferences:
      - {apiVersion: v1, kind: ConfigMap, name: first, uid: $(uid configmaps/first), blockOwnerDeletion: true}
      - {apiVersion: v1, kind: ConfigMap, name: second, uid: $(uid configmaps/second)}
  - ConfigMap: leaves-children
    meta:
      finalizers: [orphan]
      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: second, uid: $(uid configmaps/second)}]
- make:
    ConfigMap: child
    meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: leaves-children, uid: $(uid configmaps/leaves-children)}]}
- k: delete configmap first --cascade=foreground
- look: configmaps/shared
- k: delete configmap second
- look: configmaps/shared|child|leaves-children
---
name: gc-owner-elsewhere
cleanup: [delete configmap gc-owner-elsewhere --namespace=default, delete clusterrole gc-owner-elsewhere]
steps:
- k: create configmap $NS --namespace=default
- make: {ConfigMap: owner}
- make:
    ConfigMap: child
    meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: $NS, uid: $(uid configmaps/$NS@default)}]}
- {until: configmaps/child 0, seconds: 20}
- look: events
- make:
    ClusterRole: $NS
    meta: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: $(uid configmaps/owner)}]}
- k: delete configmap owner
- look: clusterroles
---
name: namespace-held-by-pod
lasts: 50
steps:
- make: [{Pod: held, meta: {finalizers: [example.com/hold]}}, {ConfigMap: kept}]
- until: pods status.phase=Running 1
- k: delete namespace $NS --wait=false
- sleep: 25
- look: namespaces configmaps/kept
- k: patch pod held -p '{"metadata":{"finalizers":null}}'
- until: namespaces 0
---
name: namespace-foreign-finalizer
lasts: 40
steps:
- k: patch namespace $NS -p '{"metadata":{"finalizers":["example.com/hold"]}}'
- k: delete namespace $NS --wait=false
- sleep: 15
- look: namespaces
- k: patch namespace $NS -p '{"metadata":{"finalizers":null}}'
- until: namespaces 0
---
name: node-without-kubelet
alone: made-up-node
lasts: 90
steps:
- make: {Node: $NS, labels: {kubernetes.io/os: linux}}
- {until: "nodes status.conditions[Ready].status=Unknown 1", takes: [55, 75]}
- sleep: 12
- look: nodes
  differs: No controller adds the annotation ttl, or the deprecated label of the operating system.
  lines: node.alpha.kubernetes.io/ttl|beta.kubernetes.io/os
- {look: events@default, only: ^Node/node-without}
- k: delete node $NS
- sleep: 8
- {look: events@default, only: ^Node/node-without}
---
name: daemonset-on-tainted-node
alone: tainted-daemons
cleanup: [taint node worker-1 test-]
steps:
- make: {DaemonSet: agent}
- until: daemonsets status.numberReady=3 1
- k: taint node worker-1 test=yes:NoSchedule
- {look: daemonsets, only: status}
- k: set image daemonset/agent app=nginx:1.28
- {look: daemonsets pods, only: "^agent status|of them", quiet: 6, seconds: 40}
- k: taint node worker-1 test-
- until: daemonsets status.numberAvailable=3 1
- {look: daemonsets, only: status}
---
name: daemonset-history-limit
steps:
- make: {DaemonSet: agent, pod: {nodeSelector: {kubernetes.io/hostname: worker-1}}, spec: {revisionHistoryLimit: 0}}
- until: daemonsets status.numberReady=1 1
- k: set image daemonset/agent app=nginx:1.28
- {look: daemonsets controllerrevisions, quiet: 5}
- k: label controllerrevisions --all app=other --overwrite
- look: daemonsets controllerrevisions
---
name: daemonset-on-delete
steps:
- make: {DaemonSet: agent, pod: {nodeSelector: {kubernetes.io/hostname: worker-1}}, spec: {updateStrategy: {type: OnDelete}, minReadySeconds: 600}}
- until: daemonsets status.numberReady=1 1
- k: set image daemonset/agent app=nginx:1.28
- look: daemonsets controllerrevisions pods
- k: delete pod $(name pods)
- {look: daemonsets pods events, quiet: 5, omit: ^Pod/}
---
name: daemonset-refused-pods
steps:
- make: {DaemonSet: agent, pod: {serviceAccountName: robot}}
- until: events reason=FailedCreate 1
- look: daemonsets events
---
name: statefulset-refused-pods
steps:
- make: {StatefulSet: db, pod: {serviceAccountName: robot}}
- look: statefulsets events
---
name: statefulset-history-limit
steps:
- make: {StatefulSet: db, spec: {revisionHistoryLimit: 0}}
- until: statefulsets status.readyReplicas=1 1
- k: set image statefulset/db app=nginx:1.28
- {look: statefulsets controllerrevisions, quiet: 5}
- k: delete controllerrevisions --all
- {look: statefulsets controllerrevisions, quiet: 4}
---
name: statefulset-made-again
steps:
- make: {StatefulSet: db, spec: {replicas: 2}}
- until: statefulsets status.readyReplicas=2 1
- k: delete statefulset db --cascade=orphan
- make: {StatefulSet: db, container: {image: "nginx:1.28"}, spec: {replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}}}
- until: statefulsets status.updatedReplicas=1 status.readyReplicas=2 1
- {look: statefulsets controllerrevisions pods, omit: tolerations}
---
name: statefulset-scales-down-unready
steps:
- make: {StatefulSet: db, spec: {replicas: 3}}
- until: statefulsets status.readyReplicas=3 1
- k: set image statefulset/db app=nginx:doesnotexist
- until: statefulsets status.updatedReplicas=1 1
- {look: statefulsets, quiet: 5}
- k: scale statefulset db --replicas=2
- {look: statefulsets, quiet: 5}
- k: scale statefulset db --replicas=0
- {look: statefulsets, quiet: 5}
---
name: replicaset-failure-ends
steps:
- make: {ResourceQuota: few, spec: {hard: {pods: "2"}}}
- until: resourcequotas status.used.pods=0 1
- make: {Deployment: web, spec: {replicas: 3}}
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
- k: scale deployment web --replicas=2
- look: deployments replicasets
---
name: deploy-overlapping-selectors
steps:
- make: {Deployment: one, labels: {app: web}}
- until: deployments status.availableReplicas=1 1
- make: {Deployment: two, labels: {app: web}, container: {image: "nginx:1.28"}}
- until: deployments status.availableReplicas=1 2
- look: deployments replicasets
- k: delete deployment one --cascade=orphan
- {look: deployments replicasets, quiet: 5}
---
name: deploy-scaled-while-paused
lasts: 40
steps:
- make: {Deployment: web, spec: {replicas: 4}}
- until: deployments status.availableReplicas=4 1
- k: set image deployment/web app=nginx:doesnotexist
- until: replicasets status.replicas=2 1
- k: rollout pause deployment/web
- k: scale deployment web --replicas=8
- {look: deployments replicasets, only: eplicas|conditions, quiet: 5}
- k: scale deployment web --replicas=0
- {look: deployments replicasets, only: eplicas|conditions}
- k: scale deployment web --replicas=2
- {look: deployments replicasets, only: eplicas|conditions, quiet: 5}
---
name: job-deleted-in-foreground
steps:
- make: {Job: work}
- until: jobs status.ready=1 1
- k: patch pod $(name pods) -p '{"metadata":{"finalizers":["example.com/hold"]}}'
- k: delete job work --cascade=foreground --wait=false
- {look: jobs pods, only: "^work status|finalizers|of them", quiet: 5}
- k: patch pod $(name pods) -p '{"metadata":{"finalizers":null}}'
- until: jobs 0
---
name: job-elastic
steps:
- make: {Job: work, spec: {completions: 3, parallelism: 3, completionMode: Indexed}}
- until: jobs status.ready=3 1
- k: patch job work -p '{"spec":{"completions":1,"parallelism":1}}'
- {look: jobs pods, only: "^work status|of them", quiet: 4}
- k: patch job work -p '{"spec":{"completions":0,"parallelism":0}}'
- {look: jobs pods, only: "^work status|of them", quiet: 4}
---
name: job-ignores-failures
lasts: 50
steps:
- make:
    Job: work
    run: exit 3
    spec:
      backoffLimit: 0
      backoffLimitPerIndex: 1
      completions: 1
      completionMode: Indexed
      podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [3]}}]}
- until: pods status.phase=Failed 2
- k: patch job work -p '{"spec":{"suspend":true}}'
- {look: jobs pods, only: "^work status|annotations", omit: startTime, quiet: 4}
---
name: job-index-retries
lasts: 50
steps:
- make:
    Job: work
    run: exit 1
    spec: {backoffLimitPerIndex: 1, completions: 1, completionMode: Indexed}
- until: pods status.phase=Failed 1
- sleep: 3
- {look: jobs pods, only: "^work status|finalizers", quiet: 0.5}
- until: jobs status.conditions[Failed].status=True 1
- {look: jobs pods events, only: "^work status|annotations|^Job"}
---
name: cronjob-unexpected-job
steps:
- make: {CronJob: tick, spec: {schedule: "0 3 29 2 *", failedJobsHistoryLimit: 0, successfulJobsHistoryLimit: 0}}
- make:
    Job: stray
    run: sleep 4; exit 0
    meta:
      annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2020-01-01T00:00:00Z"}
      ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, controller: true, uid: $(uid cronjobs)}]
- until: jobs 0
- {look: cronjobs events, only: ^tick status|^CronJob}
---
name: budget-odd-selectors
steps:
- make: {ReplicaSet: web, spec: {replicas: 2}}
- until: replicasets status.readyReplicas=2 1
- make:
  - {PodDisruptionBudget: all, spec: {maxUnavailable: 0, selector: {}}}
  - {PodDisruptionBudget: none, spec: {minAvailable: 1}}
  - {PodDisruptionBudget: unbounded, spec: {selector: {matchLabels: {app: web}}}}
  - {PodDisruptionBudget: greedy, spec: {minAvailable: 5, selector: {matchLabels: {app: web}}}}
- look: poddisruptionbudgets
- {look: events, only: ^PodDis}
---
name: taint-evicts-again
alone: tainted-daemons
cleanup: [taint node worker-1 test-]
lasts: 40
steps:
- make:
  - {Pod: patient, pod: {nodeName: worker-1, tolerations: [{key: test, effect: NoExecute, operator: Exists, tolerationSeconds: 600}]}}
  - {Pod: brief, pod: {nodeName: worker-1, tolerations: [{key: test, effect: NoExecute, operator: Exists, tolerationSeconds: 8}]}}
  - {Pod: done, run: exit 0, pod: {nodeName: worker-1}}
- until: pods status.phase=Running 2
- until: pods status.phase=Succeeded 1
- k: taint node worker-1 test=yes:NoExecute
- {until: pods 1, takes: [7, 14]}
- k: taint node worker-1 test-
- {look: events, only: Taint}
