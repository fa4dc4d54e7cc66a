name: statefulset-order
lasts: 50
steps:
- make: {StatefulSet: db, spec: {replicas: 3, serviceName: db}}
- until: statefulsets status.availableReplicas=3 1
- look: statefulsets pods controllerrevisions
- k: describe statefulset db
- k: scale statefulset db --replicas=1
- until: pods 1
- look: statefulsets events
- {trace: pods metadata.name, together: true}
---
name: statefulset-stuck-update
lasts: 50
steps:
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db}}
- until: statefulsets status.availableReplicas=2 1
- k: set image statefulset/db app=nginx:doesnotexist
- until: pods spec.containers[app].image=nginx:doesnotexist 1
- look: statefulsets
- k: rollout undo statefulset/db
- sleep: 4
- look: statefulsets controllerrevisions
- k: get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image
- k: delete pod db-1
- until: statefulsets status.availableReplicas=2 1
- look: statefulsets
---
name: statefulset-claims
lasts: 50
steps:
- make:
    StatefulSet: db
    container: {volumeMounts: [{name: data, mountPath: /data}]}
    spec:
      replicas: 2
      serviceName: db
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
- until: statefulsets status.availableReplicas=2 1
- k: scale statefulset db --replicas=1
- until: pods 1
- look: persistentvolumeclaims
- {look: events, only: ^StatefulSet.*Claim}
- k: get pvc
- k: delete statefulset db
- until: persistentvolumeclaims 0
---
name: statefulset-orphan
steps:
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db}}
- until: statefulsets status.availableReplicas=2 1
- k: delete statefulset db --cascade=orphan
- {look: pods controllerrevisions, only: "of them|owner"}
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db}}
- until: statefulsets status.availableReplicas=2 1
- {look: pods controllerrevisions, only: "of them|owner|revision"}
- {trace: pods metadata.name, together: true}
---
name: daemonset-create
steps:
- make: {DaemonSet: agent}
- {k: rollout status daemonset/agent, tail: 1}
- look: daemonsets pods controllerrevisions events
- k: get daemonset -o wide
- k: describe daemonset agent
---
name: daemonset-update
lasts: 50
steps:
- make: {DaemonSet: agent}
- until: daemonsets status.numberAvailable=3 1
- k: set image daemonset/agent app=nginx:doesnotexist
- until: pods spec.containers[app].image=nginx:doesnotexist 1
- look: daemonsets
- k: rollout undo daemonset/agent
- {k: rollout status daemonset/agent, tail: 1}
- look: daemonsets controllerrevisions
- k: rollout history daemonset/agent
---
name: daemonset-selector
nodes: true
alone: nodes
cleanup: [label node worker-1 worker-2 disk-, taint node worker-2 team-]
steps:
- make: {DaemonSet: agent, pod: {nodeSelector: {disk: ssd}}}
- look: daemonsets
- k: label node worker-1 worker-2 disk=ssd
- until: daemonsets status.numberAvailable=2 1
- k: taint node worker-2 team=blue:NoSchedule
- sleep: 4
- {look: daemonsets, omit: status}
- k: label node worker-1 disk-
- until: pods 1
- look: daemonsets
- k: get pods -o custom-columns=NODE:.spec.nodeName
---
name: statefulset-partition
lasts: 40
steps:
- make: {StatefulSet: db, spec: {replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}}}
- until: statefulsets status.availableReplicas=3 1
- k: set image statefulset/db app=nginx:1.28
- until: statefulsets status.updatedReplicas=1 status.availableReplicas=3 1
- look: statefulsets
- k: rollout status statefulset/db
- k: delete pod db-0
- until: pods status.phase=Running 3
- {look: pods, only: image|revision}
---
name: statefulset-on-delete
steps:
- make: {StatefulSet: db, spec: {replicas: 2, updateStrategy: {type: OnDelete}}}
- until: statefulsets status.availableReplicas=2 1
- k: set image statefulset/db app=nginx:1.28
- look: statefulsets controllerrevisions
- k: rollout status statefulset/db
- k: delete pod db-1
- until: statefulsets status.updatedReplicas=1 status.availableReplicas=2 1
- look: statefulsets
---
name: statefulset-ordinals
steps:
- make: {StatefulSet: db, spec: {replicas: 2, serviceName: db, ordinals: {start: 5}, podManagementPolicy: Parallel}}
- until: statefulsets status.availableReplicas=2 1
- look: pods
- k: patch statefulset db -p '{"spec":{"ordinals":{"start":6}}}'
- until: pods/db-[67] status.phase=Running 2
- until: pods 2
- look: statefulsets
- k: patch statefulset db -p '{"spec":{"serviceName":"other"}}'
---
name: statefulset-name-taken
steps:
- make: {Pod: db-0, labels: {app: other}}
- make: {StatefulSet: db, spec: {replicas: 1}}
- look: statefulsets
- k: delete pod db-0
- until: statefulsets status.availableReplicas=1 1
- look: statefulsets
---
name: daemonset-surge
steps:
- make: {DaemonSet: agent, spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
- until: daemonsets status.numberAvailable=3 1
- k: set image daemonset/agent app=nginx:doesnotexist
- until: pods 4
- look: daemonsets controllerrevisions
- k: set image daemonset/agent app=nginx:1.28
- {k: rollout status daemonset/agent, tail: 1}
- until: pods 3
- look: daemonsets
---
name: daemonset-pod-deleted
steps:
- make: {DaemonSet: agent, spec: {updateStrategy: {type: OnDelete}}}
- until: daemonsets status.numberAvailable=3 1
- k: set image daemonset/agent app=nginx:1.28
- k: delete pod $(name pods)
- until: daemonsets status.updatedNumberScheduled=1 status.numberAvailable=3 1
- look: daemonsets events
- k: get daemonsets
