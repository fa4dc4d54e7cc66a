title: Change the default storage
minutes: 6
exams:
  CKA:
    domain: Storage
    objective: Implement storage classes and dynamic volume provisioning
lessons: ["6.3", "4.4"]
cluster: {workers: 1}
values:
  class: [durable, kept-disk, safe]
goal: |
  Create a StorageClass `<class>` with the same provisioner as `network-disk`, and make it the only default. Keep the
  other classes.

  - A volume is provisioned only when a pod needs it.
  - A claim can be enlarged later.
  - A volume stays when its claim is deleted.
done: New claims get the class <class>.
checks:
  - say: <class> is the only default class, and has the right provisioner.
    probe: kubectl get storageclass | awk '/\(default\)/ {print $1, $3}'
    prints: <class> disk.csi.cloud.example
  - say: A volume is provisioned only when a pod needs it.
    probe: kubectl get storageclass <class> -o jsonpath='{.volumeBindingMode}'
    prints: WaitForFirstConsumer
  - say: A claim can be enlarged.
    probe: kubectl get storageclass <class> -o jsonpath='{.allowVolumeExpansion}'
    prints: "true"
  - say: A volume stays when its claim is deleted.
    probe: kubectl get storageclass <class> -o jsonpath='{.reclaimPolicy}'
    prints: Retain
  - harm: you deleted another class
    keeps: storageclasses/*
    same: .provisioner
hints:
  - Start from `kubectl get storageclass network-disk -o yaml`, and see `kubectl explain storageclass`.
  - The annotation `storageclass.kubernetes.io/is-default-class` marks the default. Another class has it now.
solution:
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: <class>
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
    provisioner: disk.csi.cloud.example
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    reclaimPolicy: Retain
    EOF
  - kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
wrong:
  - kubectl get storageclass network-disk -o yaml | sed s/network-disk/<class>/ | kubectl create -f -
  - kubectl annotate storageclass <class> storageclass.kubernetes.io/is-default-class=true
explanation: >-
  A claim without a class gets the default when it is created, so existing volumes do not change. With
  WaitForFirstConsumer the scheduler chooses a node first, and the disk is made where that node can reach it.
