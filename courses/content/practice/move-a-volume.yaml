title: Move a volume to another namespace
minutes: 10
exams:
  CKA:
    domain: Storage
    objective: Configure volume types, access modes and reclaim policies
  CKAD:
    domain: Application Design and Build
    objective: Utilize persistent and ephemeral volumes
lessons: ["6.3", "4.4", "4.5"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  size: [2Gi, 5Gi]
setup:
  - kubectl create namespace <ns>
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec: {storageClassName: network-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: <size>}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: import}
    spec:
      restartPolicy: Never
      volumes: [{name: data, persistentVolumeClaim: {claimName: archive}}]
      containers:
        - name: import
          image: busybox
          command: [sh, -c, echo 8214 invoices > /data/index]
          volumeMounts: [{name: data, mountPath: /data}]
    EOF
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: archive}
    spec:
      replicas: 1
      selector: {matchLabels: {app: archive}}
      template:
        metadata: {labels: {app: archive}}
        spec:
          volumes: [{name: data, persistentVolumeClaim: {claimName: archive}}]
          containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
    EOF
  - run 20s
  - kubectl delete pod import
  - run 5s
goal: >-
  The claim `archive` was created in the namespace `default` by mistake, and its volume has the only copy of some
  data. The Deployment `archive` in `<ns>` waits for a claim of that name. Give it that volume with its data, and
  remove the old claim.
done: The Deployment has its volume.
checks:
  - say: The pod in <ns> is ready.
    probe: |
      kubectl rollout status deployment/archive -n <ns> --timeout=45s &&
      kubectl wait deployment/archive -n <ns> --for=jsonpath='{.status.readyReplicas}'=1 --timeout=5s
  - say: The old claim is gone.
    probe: kubectl get pvc archive -n default
    prints: "*NotFound*"
  - harm: the data is not on it
    probe: kubectl exec deployment/archive -n <ns> -- cat /data/index
    prints: 8214 invoices
  - harm: it is not the original volume
    probe: kubectl get pv --sort-by=.metadata.creationTimestamp -o jsonpath='{.items[0].status.phase} {.items[0].spec.claimRef.namespace}'
    prints: Bound <ns>
  - harm: the original volume is lost
    keeps: persistentvolumes/*
  - harm: you changed the program or the volumes of the Deployment
    keeps: deployments/<ns>/archive
    same: [..image, ..volumes, ..volumeMounts]
hints:
  - Before you delete anything, read the column RECLAIM POLICY of `kubectl get pv`.
  - >-
    A Released volume still names its old claim in `spec.claimRef`. Remove that, and name the volume in `volumeName`
    of the new claim.
solution:
  - volume=$(kubectl get pvc archive -o jsonpath='{.spec.volumeName}')
  - kubectl patch pv $volume -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete pvc archive
  - kubectl patch pv $volume -p '{"spec":{"claimRef":null}}'
  - |
    kubectl apply -n <ns> -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec:
      volumeName: $volume
      storageClassName: network-disk
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: <size>}}
    EOF
another:
  - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete pvc archive
  - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"claimRef":{"namespace":"<ns>","uid":null,"resourceVersion":null}}}'
  - |
    kubectl -n <ns> create -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec: {accessModes: [ReadWriteOnce], storageClassName: network-disk, resources: {requests: {storage: 1Gi}}}
    EOF
wrong:
  - kubectl delete pvc archive
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec: {storageClassName: network-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: <size>}}}
    EOF
explanation: >-
  A claim belongs to a namespace, but a volume does not. With the reclaim policy Delete, the disk is deleted with its
  claim. With Retain it becomes Released, and no other claim gets it until you change its `claimRef`.
