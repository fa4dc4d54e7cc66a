# A shortened export of a cluster. Both pods of web are on one node, and render has no room to move.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata:
      name: pool-1
      labels: {kubernetes.io/hostname: pool-1, topology.kubernetes.io/zone: east}
    status: {allocatable: {cpu: "2", memory: 8Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
  - apiVersion: v1
    kind: Node
    metadata:
      name: pool-2
      labels: {kubernetes.io/hostname: pool-2, topology.kubernetes.io/zone: east}
    status: {allocatable: {cpu: "2", memory: 8Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
  - apiVersion: v1
    kind: Node
    metadata:
      name: pool-3
      labels: {kubernetes.io/hostname: pool-3, topology.kubernetes.io/zone: west}
    status: {allocatable: {cpu: "2", memory: 8Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: blog}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
            - {name: web, image: example.com/blog/web:1.2, resources: {requests: {cpu: 500m}}}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-7c9d6b5f4-k2x8p
      namespace: blog
      labels: {app: web, pod-template-hash: 7c9d6b5f4}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9d6b5f4, controller: true}]
    spec: {nodeName: pool-1, containers: [{name: web, image: example.com/blog/web:1.2}]}
    status: {phase: Running}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-7c9d6b5f4-w5zqn
      namespace: blog
      labels: {app: web, pod-template-hash: 7c9d6b5f4}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9d6b5f4, controller: true}]
    spec: {nodeName: pool-1, containers: [{name: web, image: example.com/blog/web:1.2}]}
    status: {phase: Running}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: render, namespace: blog}
    spec:
      replicas: 2
      selector: {matchLabels: {app: render}}
      template:
        metadata: {labels: {app: render}}
        spec:
          containers:
            - {name: render, image: example.com/blog/render:1.2, resources: {requests: {cpu: 1200m}}}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: render-58fb7d9c6-d4hjm
      namespace: blog
      labels: {app: render, pod-template-hash: 58fb7d9c6}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: render-58fb7d9c6, controller: true}]
    spec: {nodeName: pool-2, containers: [{name: render, image: example.com/blog/render:1.2}]}
    status: {phase: Running}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: render-58fb7d9c6-t9vrc
      namespace: blog
      labels: {app: render, pod-template-hash: 58fb7d9c6}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: render-58fb7d9c6, controller: true}]
    spec: {nodeName: pool-3, containers: [{name: render, image: example.com/blog/render:1.2}]}
    status: {phase: Running}
  - apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: blog}
    spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
