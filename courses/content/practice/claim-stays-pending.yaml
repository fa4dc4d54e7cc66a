title: A claim stays Pending
minutes: 7
exams:
  CKA:
    domain: Storage
    objective: Manage persistent volumes and persistent volume claims
  CKAD:
    domain: Application Design and Build
    objective: Utilize persistent and ephemeral volumes
lessons: ["4.4", "6.3"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  claim:
    - {class: manual, mode: ReadWriteMany, size: 5Gi, flaw: an access mode that the volume does not offer}
    - {class: manual, mode: ReadWriteOnce, size: 8Gi, flaw: more space than the volume has}
    - {class: local, mode: ReadWriteOnce, size: 5Gi, flaw: another class than that of the volume}
setup:
  - kubectl create namespace <ns>
  - ssh worker-1 'mkdir -p /srv/<app>; echo 312 records > /srv/<app>/index'
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: <app>-data}
    spec: {storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 5Gi}, hostPath: {path: /srv/<app>}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {storageClassName: <claim.class>, accessModes: [<claim.mode>], resources: {requests: {storage: <claim.size>}}}
    EOF
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <app>}
    spec:
      replicas: 1
      selector: {matchLabels: {app: <app>}}
      template:
        metadata: {labels: {app: <app>}}
        spec:
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
          containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
    EOF
goal: >-
  The Deployment `<app>` in the namespace `<ns>` should find the files of the PersistentVolume `<app>-data` in
  `/data`, but its pod does not start. Repair that. The volume is described correctly, so do not change it.
done: The pod runs with its volume.
checks:
  - say: The volume is bound to the claim of the Deployment.
    probe: |
      kubectl get pvc -n <ns> $(kubectl get deployment <app> -n <ns> -o jsonpath='{..claimName}' | grep . || echo none) \
        -o jsonpath='{.status.phase} {.spec.volumeName}'
    prints: Bound <app>-data
  - say: The pod finds the files.
    after: [ssh worker-1 touch /srv/<app>/<unique>]
    probe: |
      kubectl rollout status deployment/<app> -n <ns> --timeout=30s &&
      kubectl exec deployment/<app> -n <ns> -- cat /data/<unique> /data/index
    prints: "*312 records"
    lacks: "*No such file*"
  - harm: you changed the volume
    keeps: persistentvolumes/<app>-data
    same: [.spec.storageClassName, .spec.accessModes, .spec.capacity, .spec.hostPath]
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - Compare the class, the access modes and the size of the claim with those of the volume.
  - You cannot change these fields of a Pending claim. Delete it, and create it again.
solution:
  - kubectl delete pvc data -n <ns>
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 5Gi}}
    EOF
another:
  - |
    kubectl -n <ns> create -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: files}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: manual
      volumeName: <app>-data
      resources: {requests: {storage: 1Gi}}
    EOF
  - |
    kubectl -n <ns> get deploy <app> -o yaml | sed 's/claimName: data/claimName: files/' | kubectl replace -f -
wrong:
  - kubectl delete pvc data -n <ns>
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
    EOF
explanation: >-
  The claim asked for <claim.flaw>. A volume must have the same class, all requested access modes, and at least the
  requested size. A claim without a class gets the default one, and with it a new, empty volume.
