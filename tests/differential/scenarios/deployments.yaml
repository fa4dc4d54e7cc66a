name: deploy-create
steps:
- k: create deployment web --image=nginx:1.27 --replicas=3
- {k: rollout status deployment/web, tail: 1}
- look: deployments replicasets pods events
- k: get all
- k: describe deployment web
- k: describe replicaset
---
name: deploy-surge
steps:
- make: {Deployment: web, spec: {replicas: 3, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
- until: deployments status.availableReplicas=3 1
- k: set image deployment/web app=nginx:1.28
- {k: rollout status deployment/web, tail: 1}
- until: pods 3
- look: deployments replicasets
- {look: events, only: ^Deployment}
- {trace: replicasets spec.replicas, together: true}
- k: rollout history deployment/web
---
name: deploy-pause
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: rollout pause deployment/web
- k: set image deployment/web app=nginx:1.28
- k: scale deployment web --replicas=3
- until: deployments status.availableReplicas=3 1
- look: deployments replicasets
- k: rollout pause deployment/web
- k: rollout undo deployment/web
- k: rollout restart deployment/web
- k: rollout resume deployment/web
- {k: rollout status deployment/web, tail: 1}
- until: pods 3
- look: deployments replicasets
- {trace: replicasets spec.replicas, together: true}
---
name: deploy-deadline
lasts: 50
steps:
- make: {Deployment: web, spec: {replicas: 4, progressDeadlineSeconds: 20}}
- until: deployments status.availableReplicas=4 1
- k: set image deployment/web app=nginx:doesnotexist
- {until: "deployments status.conditions[Progressing].reason=ProgressDeadlineExceeded 1", takes: [19, 45]}
- k: rollout status deployment/web
- look: deployments replicasets
- {look: events, only: ^Deployment}
- k: describe deployment web
- k: rollout undo deployment/web
- until: deployments status.conditions[Progressing].reason=NewReplicaSetAvailable 1
- until: pods 4
- look: deployments
---
name: deploy-proportional
lasts: 50
steps:
- make: {Deployment: web, spec: {replicas: 10, strategy: {rollingUpdate: {maxSurge: 3, maxUnavailable: 2}}}}
- until: deployments status.availableReplicas=10 1
- k: set image deployment/web app=nginx:doesnotexist
- until: replicasets status.replicas=5 1
- look: replicasets
- k: scale deployment web --replicas=15
- until: deployments status.availableReplicas=11 1
- look: deployments replicasets
- k: scale deployment web --replicas=4
- look: deployments replicasets
- trace: replicasets spec.replicas
---
name: deploy-rollover
lasts: 50
steps:
- make: {Deployment: web, spec: {replicas: 3, revisionHistoryLimit: 1}}
- until: deployments status.availableReplicas=3 1
- k: set image deployment/web app=nginx:doesnotexist
- until: pods 4
- look: deployments
- k: set image deployment/web app=nginx:1.28
- {k: rollout status deployment/web, tail: 1}
- until: pods 3
- look: deployments replicasets
- {trace: replicasets spec.replicas, together: true}
- k: rollout history deployment/web
---
name: deploy-adopts-replicaset
steps:
- make: {ReplicaSet: old, labels: {app: web}, spec: {replicas: 2}, container: {image: "nginx:1.26"}}
- until: replicasets status.availableReplicas=2 1
- make: {Deployment: web, spec: {replicas: 2}}
- {k: rollout status deployment/web, tail: 1}
- until: pods 2
- look: deployments replicasets
- k: rollout history deployment/web
---
name: replicaset-adoption
steps:
- make: {Pod: stray, labels: {app: web}}
- until: pods status.phase=Running 1
- make: {ReplicaSet: web, spec: {replicas: 2}}
- until: replicasets status.readyReplicas=2 1
- look: replicasets pods
- k: label pod stray app=debug --overwrite
- until: pods status.phase=Running 3
- look: replicasets pods
- make: {Pod: extra, labels: {app: web}}
- until: pods/extra 0
- {look: events, only: ^ReplicaSet}
---
name: replicaset-deletion-order
steps:
- make:
  - {Pod: cheap, labels: {app: web}, meta: {annotations: {controller.kubernetes.io/pod-deletion-cost: "-5"}}}
  - {Pod: dear, labels: {app: web}, meta: {annotations: {controller.kubernetes.io/pod-deletion-cost: "5"}}}
  - {Pod: unready, labels: {app: web}, container: {readinessProbe: {exec: {command: ["false"]}}}}
  - {Pod: unplaced, labels: {app: web}, pod: {nodeSelector: {disk: none}}}
- until: pods status.phase=Running 3
- make: {ReplicaSet: web, spec: {replicas: 3}}
- until: pods 3
- k: get pods -o name
- k: scale replicaset web --replicas=2
- until: pods 2
- k: get pods -o name
- k: scale replicaset web --replicas=1
- until: pods 1
- k: get pods -o name
---
name: deploy-missing-account
steps:
- make: {Deployment: web, spec: {replicas: 1}, pod: {serviceAccountName: robot}}
- until: deployments status.conditions[ReplicaFailure].status=True 1
- look: deployments replicasets events
- k: create serviceaccount robot
- until: deployments status.availableReplicas=1 1
- look: deployments replicasets
---
name: autoscaler-bounds
lasts: 50
steps:
- make: {Deployment: web, spec: {replicas: 1}}
- until: deployments status.availableReplicas=1 1
- make:
  - {HorizontalPodAutoscaler: web, spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
  - {HorizontalPodAutoscaler: lost, spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}}
- until: deployments status.availableReplicas=2 1
- until: horizontalpodautoscalers/lost status.conditions[AbleToScale].status=False 1
- look: horizontalpodautoscalers/lost
- {look: events, only: ^Horizontal, omit: Metric}
---
name: deploy-recreate
steps:
- make: {Deployment: web, spec: {replicas: 2, strategy: {type: Recreate}}}
- until: deployments status.availableReplicas=2 1
- k: set image deployment/web app=nginx:1.28
- {k: rollout status deployment/web, tail: 1}
- look: deployments replicasets
- {look: events, only: ^Deployment}
- {trace: replicasets spec.replicas, together: true}
---
name: deploy-history-limit
steps:
- make: {Deployment: web, spec: {revisionHistoryLimit: 1}}
- until: deployments status.availableReplicas=1 1
- k: set image deployment/web app=nginx:1.28
- {k: rollout status deployment/web, tail: 1}
- k: annotate deployment web kubernetes.io/change-cause=second
- k: set image deployment/web app=nginx:1.29
- {k: rollout status deployment/web, tail: 1}
- until: pods 1
- look: replicasets
- k: rollout history deployment/web
- k: rollout undo deployment/web --to-revision=1
- k: rollout undo deployment/web --to-revision=2
- {k: rollout status deployment/web, tail: 1}
- until: pods 1
- look: deployments replicasets
---
name: deploy-min-ready
lasts: 40
steps:
- make: {Deployment: web, spec: {replicas: 2, minReadySeconds: 15}}
- until: deployments status.readyReplicas=2 1
- k: get deployments
- {look: deployments, only: status}
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
---
name: deploy-scale-to-zero
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: scale deployment web --replicas=0
- until: pods 0
- k: set image deployment/web app=nginx:1.28
- look: deployments replicasets
- k: scale deployment web --current-replicas=3 --replicas=1
- k: scale deployment web --replicas=1
- until: deployments status.availableReplicas=1 1
- look: deployments replicasets events
---
name: deploy-immutable-selector
steps:
- make: {Deployment: web}
- k: patch deployment web -p '{"spec":{"selector":{"matchLabels":{"app":"other"}}}}'
- k: patch deployment web -p '{"spec":{"replicas":-1}}'
- k: patch deployment web -p '{"spec":{"template":{"spec":{"restartPolicy":"Never"}}}}'
- k: patch deployment web -p '{"spec":{"strategy":{"type":"Recreate"}}}'
- k: patch deployment web -p '{"spec":{"progressDeadlineSeconds":5,"minReadySeconds":10}}'
---
name: replicaset-edited-by-hand
steps:
- make: {Deployment: web, spec: {replicas: 2}}
- until: deployments status.availableReplicas=2 1
- k: scale replicaset $(name replicasets) --replicas=0
- sleep: 3
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
- k: delete replicaset $(name replicasets)
- sleep: 3
- until: deployments status.availableReplicas=2 1
- look: deployments replicasets
---
name: replication-controller
steps:
- make: {ReplicationController: web, spec: {replicas: 2}}
- until: replicationcontrollers status.readyReplicas=2 1
- k: scale rc web --replicas=1
- until: pods 1
- look: replicationcontrollers events
- k: get rc
