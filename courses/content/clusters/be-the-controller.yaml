# The learner is the ReplicaSet controller for mail, whose pods take a while to stop.
control_planes: 1
workers: 3
zones: 1
seed: 31
app: shop
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {name: mail, namespace: default}
    spec:
      replicas: 0
      selector: {matchLabels: {app: mail}}
      template:
        metadata: {labels: {app: mail}}
        spec:
          containers: [{name: mail, image: "nginx:1.27", lifecycle: {preStop: {sleep: {seconds: 8}}}}]
role: replicaset default/mail
rounds:
  - - "@0s kubectl scale replicaset mail --replicas=2"
  - - "@0s kubectl cordon worker-1 worker-2 worker-3"
    - '@0s shell "kubectl delete $(kubectl get pods -l app=mail -o name | head -1) --wait=false"'
  - - "@0s kubectl scale replicaset mail --replicas=1"
  - - "@0s kubectl uncordon worker-1 worker-2 worker-3"
    - "@0s kubectl scale replicaset mail --replicas=2"
    - "@1s kubectl run mail-test --image=nginx:1.27 --labels=app=test"
    - "@1s kubectl run spare --image=nginx:1.27 --labels=app=mail"
  - - "@0s kubectl delete pod mail-test"
    - "@0s kubectl label pod spare app=old --overwrite"
