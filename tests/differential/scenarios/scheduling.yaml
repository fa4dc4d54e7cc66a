name: schedule-messages
steps:
- make:
  - {Pod: cpu, container: {resources: {requests: {cpu: "64"}}}}
  - {Pod: both, container: {resources: {requests: {cpu: "64", memory: 1Ti}}}}
  - {Pod: gpu, container: {resources: {limits: {example.com/gpu: "1"}}}}
  - {Pod: selector, pod: {nodeSelector: {disk: tape}}}
  - {Pod: named, pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [worker-1]}]}]}}}, nodeSelector: {disk: tape}}}
  - {Pod: other, pod: {schedulerName: nobody}}
- look: events
- {look: pods, only: status}
---
name: schedule-gates
steps:
- make: {Pod: gated, pod: {schedulingGates: [{name: example.com/wait}]}}
- look: pods
- k: get pods
- k: patch pod gated --type=json -p '[{"op":"remove","path":"/spec/schedulingGates"}]'
- until: pods status.phase=Running 1
- look: pods events
---
name: schedule-affinity
nodes: true
steps:
- make: {Pod: follower, pod: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: leader}}}]}}}}
- until: events reason=FailedScheduling 1
- make: {Pod: leader, pod: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-3]}]}}]}}}}
- {until: pods status.phase=Running 2, takes: [0, 15]}
- look: events
---
name: schedule-spread
nodes: true
steps:
- make:
  - {Deployment: even, spec: {replicas: 6}, pod: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: even}}}]}}
  - {Deployment: zones, spec: {replicas: 2}, pod: {topologySpreadConstraints: [{maxSkew: 1, minDomains: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: zones}}}]}}
  - {Pod: racks, pod: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: racks}}}]}}
- until: pods status.phase=Running 7
- k: get pods -l app=even -o custom-columns=NODE:.spec.nodeName
- {look: events, only: FailedScheduling}
---
name: schedule-runtime-class
nodes: true
cleanup: [delete runtimeclass schedule-runtime-class]
steps:
- make: {Pod: unknown, pod: {runtimeClassName: absent}}
- make: {RuntimeClass: $NS, handler: runc, overhead: {podFixed: {cpu: 10m}}, scheduling: {nodeSelector: {kubernetes.io/hostname: worker-3}}}
- sleep: 1
- make: {Pod: boxed, pod: {runtimeClassName: $NS}}
- k: get pod boxed -o jsonpath={.spec.overhead}{.spec.nodeSelector}
---
name: schedule-device-claim
steps:
- make:
  - {ResourceClaimTemplate: gpu, spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: absent.example.com}}]}}}}
  - {Pod: trainer, pod: {resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]}}
- sleep: 4
- k: get pods,resourceclaims
---
name: pod-on-missing-node
lasts: 100
steps:
- make: {Pod: lost, pod: {nodeName: nowhere}}
- {look: pods, only: status}
- {until: pods 0, takes: [38, 110]}
---
name: preemption
alone: nodes
nodes: true
cleanup: [delete priorityclass preemption-high preemption-polite]
steps:
- make:
  - {PriorityClass: $NS-high, value: 1000}
  - {PriorityClass: $NS-polite, value: 1000, preemptionPolicy: Never}
  - {Pod: low, pod: {nodeSelector: &n {kubernetes.io/hostname: worker-1}}, container: {resources: &r {requests: {cpu: "3"}}, lifecycle: {preStop: {sleep: {seconds: 12}}}}}
- until: pods status.phase=Running 1
- make: {Pod: polite, pod: {nodeSelector: *n, priorityClassName: $NS-polite}, container: {resources: *r}}
- {look: pods/polite, only: status}
- k: delete pod polite
- make: {Pod: high, pod: {nodeSelector: *n, priorityClassName: $NS-high}, container: {resources: *r}}
- until: pods/low metadata.deletionTimestamp=.* 1
- {look: pods, only: status, omit: PodScheduled..message}
- until: pods/high status.phase=Running 1
- look: events
- {look: pods, only: status}
---
name: taints
alone: nodes
nodes: true
cleanup: [taint node worker-1 team-]
steps:
- make:
  - {Pod: plain, pod: {nodeSelector: &n {kubernetes.io/hostname: worker-1}}}
  - {Pod: patient, pod: {nodeSelector: *n, tolerations: [{key: team, operator: Exists, effect: NoExecute, tolerationSeconds: 10}]}}
  - {Pod: spared, pod: {nodeSelector: *n, tolerations: [{key: team, operator: Exists, effect: NoExecute, tolerationSeconds: 600}]}}
- until: pods status.phase=Running 3
- k: taint node worker-1 team=blue:NoExecute
- {until: pods/plain 0, takes: [0, 8]}
- {until: pods/patient 0, takes: [9, 20]}
- make: {Pod: late, pod: {nodeSelector: *n}}
- {look: nodes/worker-1, only: taints}
- k: taint node worker-1 team-
- until: pods/late status.phase=Running 1
- {look: events, omit: Cancelling deletion of Pod taints/(plain|patient)}
---
name: node-death
alone: death
nodes: true
steps:
- make:
  - {Deployment: web, pod: {affinity: &a {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-2]}]}}]}}}}
  - {StatefulSet: db, pod: {affinity: *a}}
  - {DaemonSet: agent}
  - {Service: web, spec: {selector: {app: web}, ports: [{port: 80}]}}
- until: pods status.phase=Running 5
- power: worker-2 off
- {until: "nodes/worker-2 status.conditions[Ready].status=Unknown 1", takes: [39, 60]}
- sleep: 8
- {look: nodes/worker-2, only: "taints|conditions"}
- {look: deployments statefulsets daemonsets endpointslices, omit: metadata}
- k: get nodes
- k: get pods
- {until: pods metadata.deletionTimestamp=.* 2, since: power, takes: [338, 370]}
- until: deployments status.availableReplicas=1 1
- sleep: 35
- {look: pods/db-0|web.*, only: "of them|status|deletion"}
- {look: deployments statefulsets, only: status}
- k: get pods
- power: worker-2 on
- until: statefulsets status.availableReplicas=1 1
- until: daemonsets status.numberAvailable=3 1
- {look: events, only: "NodeNotReady|Taint", omit: Cancelling}
- {look: events@default, only: worker-2}
- {look: nodes/worker-2, only: "taints|conditions"}
---
name: node-out-of-service
alone: power
nodes: true
cleanup: [taint node worker-3 node.kubernetes.io/out-of-service-]
steps:
- make: {StatefulSet: db, pod: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-3]}]}}]}}}}
- until: pods status.phase=Running 1
- power: worker-3 off
- {until: "nodes/worker-3 status.conditions[Ready].status=Unknown 1", takes: [39, 60]}
- sleep: 6
- make: {Pod: pinned, pod: {nodeSelector: {kubernetes.io/hostname: worker-3}}}
- k: taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
- {until: "pods/db-0 status.phase=Running spec.nodeName=worker-[12] 1", takes: [1, 30]}
- {look: events, omit: "Scheduled|Cancelling"}
- power: worker-3 on
- until: nodes/worker-3 status.conditions[Ready].status=True 1
---
name: nodes-all-dead
alone: power
steps:
- make: {Pod: web, pod: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 40}]}}
- until: pods status.phase=Running 1
- power: worker-1 off
- power: worker-2 off
- power: worker-3 off
- {until: "nodes/worker.* status.conditions[Ready].status=Unknown 3", takes: [39, 62]}
- sleep: 50
- {look: nodes/worker.*, only: taints}
- {look: pods, only: "status|deletion"}
- power: worker-1 on
- power: worker-2 on
- power: worker-3 on
- until: nodes/worker.* status.conditions[Ready].status=True 3
- sleep: 8
---
name: schedule-host-ports
steps:
- make: {Deployment: web, spec: {replicas: 4}, container: {ports: [{containerPort: 80, hostPort: 18080}]}}
- until: deployments status.availableReplicas=3 1
- {look: events, only: FailedScheduling}
- look: deployments
---
name: schedule-other-scheduler
steps:
- make: {Pod: waits, pod: {schedulerName: absent}}
- look: pods events
- k: get pods -o wide
- k: delete pod waits
---
name: priority-classes
cleanup: [delete priorityclass priority-classes]
steps:
- make: {Pod: unknown, pod: {priorityClassName: absent}}
- make: {Pod: numbered, pod: {priority: 5}}
- k: create priorityclass $NS --value=2000000000
- k: create priorityclass system-mine --value=1
- k: create priorityclass $NS --value=-5 --preemption-policy=Never
- k: patch priorityclass $NS -p '{"value":7}'
- k: delete priorityclass system-node-critical
- make: {Pod: low, pod: {priorityClassName: $NS}}
- k: get pod low -o jsonpath={.spec.priority}/{.spec.preemptionPolicy}
---
name: pod-updates
steps:
- make: {Pod: web, container: {resources: {requests: {cpu: 10m}}}}
- until: pods status.phase=Running 1
- k: patch pod web -p '{"spec":{"restartPolicy":"Never"}}'
  differs: The error lacks the diff of the two versions.
  lines: ^(?!The |exit code )
- k: patch pod web -p '{"spec":{"activeDeadlineSeconds":600}}'
- k: patch pod web -p '{"spec":{"activeDeadlineSeconds":900}}'
- k: patch pod web --type=json -p '[{"op":"remove","path":"/spec/tolerations/0"}]'
- k: patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"app","resources":{"requests":{"cpu":"20m"}}}]}}'
- {look: pods, only: spec|generation =}
