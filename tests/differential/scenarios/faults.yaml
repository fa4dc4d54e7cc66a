# Faults of the control plane. The etcd member of A leads, and `leaders` holds both Leases.
#
# The bounds follow from the default timers. A leader renews every 2 s and gives up after 10 s, so it exits 10 to 12 s
# after a fault. A follower asks every 2 to 4.4 s, and waits for 15 s without a change, so it takes over after 13 to 24 s.
# The upper bounds leave a second or more for a busy machine.
#
# Only the simulated side has a kubelet on these machines. No fault lasts for the 80 s after which it ends a container.
name: fault-none
leaders: A
steps:
- probe: api-server@A /livez /readyz /healthz
- probe: scheduler@A /livez /readyz /healthz
- probe: scheduler@B /livez /readyz /healthz
- probe: controller-manager@A /healthz
- probe: controller-manager@B /healthz
- probe: controller-manager@B /livez /readyz
- probe: scheduler@B /livez?verbose /readyz?verbose /healthz?verbose
- probe: controller-manager@B /healthz?verbose
- probe: api-server@B /livez?verbose /readyz?verbose
  differs: The simulated API server has no health checks for the tasks of its start.
  lines: poststarthook|autoregister-completion
- k: $A create configmap first
- k: $B get configmap first -o name
- holders: scheduler controller-manager
- exits: all
---
name: fault-etcd-follower-killed
leaders: B
steps:
- k: create configmap first
- {background: $B get secrets --watch -o name, pause: 3}
- {kill: etcd@B, pause: 1}
- {background: $B get configmap first -o name, takes: [59, 65]}
- {background: $B create configmap second, takes: [33, 39]}
- k: create configmap third
- at: 4
- probe: api-server@B /livez /readyz /healthz
- probe: api-server@A /livez /readyz
- {takeover: scheduler controller-manager, takes: [13, 26]}
- {exit: controller-manager@B, takes: [9, 14]}
- {exit: scheduler@B, takes: [14, 19]}
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 20]}
- k: $B get --raw /api/v1/namespaces/$NS/secrets?resourceVersion=0
  only: ^(Error|error|Unable|exit code)
- at: 67
- exits: all
---
name: fault-etcd-follower-frozen
leaders: B
steps:
- {background: $B get secrets --watch -o name, pause: 3}
- {freeze: etcd@B, pause: 1}
- {background: $B get configmaps -o name}
- k: create secret generic meanwhile
- at: 4
- probe: api-server@B /livez /readyz /healthz
- {takeover: scheduler controller-manager, takes: [13, 26]}
- {exit: controller-manager@B, takes: [9, 14]}
- {exit: scheduler@B, takes: [14, 19]}
- at: 27
- resume: etcd@B
- {becomes: api-server@B /readyz 200, takes: [0, 12]}
- {k: $B create secret generic later, pause: 3}
- exits: all
---
name: fault-etcd-leader-killed
leaders: B
steps:
- {background: $A get secrets --watch -o name, pause: 3}
- kill: etcd@A
- at: 4
- {background: $B create configmap first, takes: [0, 4]}
- probe: api-server@A /livez /readyz
- probe: api-server@B /livez /readyz
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 8]}
- at: 20
- start: etcd@A
- {becomes: api-server@A /readyz 200, takes: [0, 35]}
- {k: create secret generic later, pause: 15}
- holders: scheduler controller-manager
- exits: all
---
name: fault-etcd-leader-frozen
leaders: B
steps:
- freeze: etcd@A
- at: 4
- {background: $B create configmap first, takes: [0, 4]}
- {background: $A create configmap second, takes: [33, 39]}
- probe: api-server@A /livez /readyz
- probe: api-server@B /livez /readyz
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 8]}
- at: 44
- resume: etcd@A
- {becomes: api-server@A /readyz 200, takes: [0, 15]}
- k: $A get configmap first -o name
- holders: scheduler controller-manager
- exits: all
---
name: fault-quorum-lost
leaders: C
steps:
- k: create configmap first
- background: get secrets --watch -o name
  takes: [33, 45]
  pause: 3
  differs: The simulated API server keeps its watches open while etcd has no leader.
- kill: etcd@A etcd@B
- at: 4
- {background: get configmap first -o name, takes: [59, 65]}
- {background: create configmap second, takes: [6, 12]}
- probe: api-server@C /livez /readyz /healthz
- probe: scheduler@A /livez /readyz /healthz
- probe: controller-manager@A /healthz
- {exit: controller-manager@C, takes: [9, 14]}
- {exit: scheduler@C, takes: [14, 19]}
- at: 69
- exits: all
---
name: fault-quorum-returns
leaders: C
steps:
- {background: get secrets --watch -o name, pause: 3}
- freeze: etcd@A etcd@B
- at: 4
- probe: api-server@C /livez /readyz
- at: 22
- resume: etcd@A etcd@B
- {becomes: api-server@C /readyz 200, takes: [0, 10]}
- {takeover: scheduler controller-manager, takes: [0, 26]}
- k: create secret generic later
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 20]}
- exits: all
---
name: fault-quorum-lost-briefly
leaders: C
steps:
- {freeze: etcd@A etcd@B, pause: 3}
- resume: etcd@A etcd@B
- at: 20
- k: create configmap first
- holders: scheduler controller-manager
- exits: all
---
name: fault-api-server-of-leaders-killed
leaders: A
steps:
- {background: $A get secrets --watch -o name, takes: [2, 7], pause: 3}
- kill: api-server@A
- k: $A get configmaps
- k: $A create configmap first
- k: $B create configmap second
- probe: api-server@A /livez
- probe: scheduler@A /livez /readyz /healthz
- probe: controller-manager@A /healthz
- {takeover: scheduler controller-manager, takes: [13, 26]}
- {exit: controller-manager@A, takes: [9, 14]}
- {exit: scheduler@A, takes: [9, 14]}
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 20]}
- start: api-server@A
- {becomes: api-server@A /readyz 200, takes: [0, 30]}
- k: $A get configmap second -o name
- exits: all
---
name: fault-api-server-of-leaders-frozen
leaders: A
steps:
- {background: $A get secrets --watch -o name, pause: 3}
- freeze: api-server@A
- {background: $A create configmap first, takes: [9, 15]}
- k: create secret generic meanwhile
- probe: scheduler@A /livez /readyz /healthz
- probe: controller-manager@A /healthz
- probe: api-server@A /livez
- {takeover: scheduler controller-manager, takes: [13, 26]}
- {exit: controller-manager@A, takes: [9, 14]}
- {exit: scheduler@A, takes: [14, 19]}
- resume: api-server@A
- {becomes: api-server@A /readyz 200, takes: [0, 8]}
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 20]}
- exits: all
---
name: fault-api-server-of-followers-killed
leaders: A
steps:
- kill: api-server@B
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 8]}
- at: 20
- probe: scheduler@B /livez /readyz /healthz
- probe: controller-manager@B /healthz
- kill: scheduler@B controller-manager@B
- start: scheduler@B controller-manager@B
- at: 20
- probe: scheduler@B /livez /readyz /healthz
- probe: controller-manager@B /healthz
- holders: scheduler controller-manager
- exits: all
---
name: fault-api-server-of-followers-frozen
leaders: A
steps:
- freeze: api-server@B
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 8]}
- at: 25
- probe: scheduler@B /livez /readyz /healthz
- probe: controller-manager@B /healthz
- resume: api-server@B
- k: $B get deployment web -o name
- at: 5
- holders: scheduler controller-manager
- exits: all
---
name: fault-api-server-starts-without-etcd
leaders: A
steps:
- kill: api-server@B etcd@B
- start: api-server@B
- {exit: api-server@B, takes: [19, 35]}
- holders: scheduler controller-manager
- exits: all
---
name: fault-api-server-starts-without-quorum
leaders: C
steps:
- kill: api-server@C etcd@A etcd@B
- start: api-server@C
- {exit: api-server@C, takes: [59, 78]}
- exits: all
---
name: fault-scheduler-leader-killed
leaders: A
steps:
- kill: scheduler@A
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods 2, takes: [0, 8]}
- probe: scheduler@A /livez
- {until: pods spec.nodeName=.+ 2, since: fault, takes: [13, 27]}
- holders: scheduler controller-manager
- exits: all
---
name: fault-manager-leader-killed
leaders: A
steps:
- kill: controller-manager@A
- make: [{Deployment: web, spec: {replicas: 2}}, {Pod: bare}]
- {until: pods/bare spec.nodeName=.+ 1, takes: [0, 8]}
- k: get replicasets
- probe: controller-manager@A /healthz
- {takeover: controller-manager, takes: [13, 26]}
- {until: pods spec.nodeName=.+ 3, since: fault, takes: [13, 40]}
- holders: scheduler controller-manager
- exits: all
---
# A new process has a new identity, so it waits for its own old Lease like any follower.
name: fault-leaders-restarted
leaders: A
steps:
- kill: scheduler@A controller-manager@A
- start: scheduler@A controller-manager@A
- {takeover: scheduler controller-manager, takes: [13, 26]}
- exits: all
---
# Only the scheduler releases its Lease.
name: fault-leaders-terminated
leaders: A
steps:
- terminate: scheduler@A controller-manager@A
- {takeover: scheduler, takes: [0, 7]}
- {takeover: controller-manager, takes: [13, 26]}
- {exit: scheduler@A, takes: [0, 3]}
- {exit: controller-manager@A, takes: [0, 3]}
- exits: all
  differs: Every simulated component exits with 0 after SIGTERM. The real controller manager dies of the signal.
  lines: ^controller-manager@A
---
# After it resumes, the old leader binds pods for ten more seconds, although the Lease names another.
name: fault-scheduler-leader-frozen
leaders: A
steps:
- freeze: scheduler@A
- probe: scheduler@A /livez
- {takeover: scheduler, takes: [13, 26]}
- kill: scheduler@B scheduler@C
- resume: scheduler@A
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, since: fault, takes: [0, 9], seconds: 9}
- probe: scheduler@A /livez /readyz /healthz
- {exit: scheduler@A, takes: [9, 13]}
- holders: scheduler controller-manager
- exits: all
---
# Both leaders create the two new pods, and delete the surplus. If they choose different ones, a third is replaced.
name: fault-manager-leader-frozen
leaders: A
steps:
- make: {ReplicaSet: web}
- {until: replicasets status.availableReplicas=1 1, pause: 1}
- freeze: controller-manager@A
- probe: controller-manager@A /healthz
- {takeover: controller-manager, takes: [13, 26]}
- make: {ReplicaSet: idle, spec: {replicas: 0}}
- {until: replicasets/idle status.observedGeneration=1 1, pause: 2}
- {resume: controller-manager@A, pause: 2}
- k: scale replicaset web --replicas=3
- probe: controller-manager@A /healthz
- {exit: controller-manager@A, takes: [9, 13]}
- until: pods 3
- {k: "get events --field-selector reason=SuccessfulDelete -o custom-columns=REASON:.reason", unique: true}
- trace: pods metadata.labels.app
- holders: scheduler controller-manager
- exits: all
---
name: fault-leaders-frozen-briefly
leaders: A
steps:
- freeze: scheduler@A controller-manager@A
- make: {Deployment: web, spec: {replicas: 2}}
- at: 6
- resume: scheduler@A controller-manager@A
- {until: pods spec.nodeName=.+ 2, takes: [0, 8]}
- at: 18
- holders: scheduler controller-manager
- exits: all
---
name: fault-followers-killed-and-frozen
leaders: A
steps:
- kill: scheduler@B controller-manager@B
- freeze: scheduler@C controller-manager@C
- make: {Deployment: web, spec: {replicas: 2}}
- {until: pods spec.nodeName=.+ 2, takes: [0, 8]}
- at: 20
- resume: scheduler@C controller-manager@C
- start: scheduler@B controller-manager@B
- at: 12
- probe: scheduler@C /livez /readyz
- probe: controller-manager@C /healthz
- holders: scheduler controller-manager
- exits: all
