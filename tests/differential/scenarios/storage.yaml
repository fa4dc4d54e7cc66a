name: volume-static
cleanup: [delete pv volume-static-small volume-static-large --wait=false]
lasts: 40
steps:
- make:
  - {PersistentVolume: $NS-large, spec: {storageClassName: $NS, capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /large}}}
  - {PersistentVolume: $NS-small, spec: {storageClassName: $NS, capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /small}}}
- until: persistentvolumes status.phase=Available 2
- make: {PersistentVolumeClaim: data, spec: {storageClassName: $NS, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- until: persistentvolumeclaims status.phase=Bound 1
- look: persistentvolumes persistentvolumeclaims
- k: describe pvc data
- k: delete pvc data
- until: persistentvolumes status.phase=Released 1
- k: get pv $NS-small $NS-large
- k: patch pv $NS-small -p '{"spec":{"claimRef":null}}'
- until: persistentvolumes status.phase=Available 2
- look: persistentvolumes/$NS-small
---
name: volume-pending
cleanup: [delete storageclass volume-pending]
steps:
- make:
  - {StorageClass: $NS, provisioner: example.com/absent}
  - {PersistentVolumeClaim: no-class, spec: {storageClassName: "", accessModes: [ReadWriteMany], resources: &r {requests: {storage: 1Gi}}}}
  - {PersistentVolumeClaim: wrong-class, spec: {storageClassName: typo, accessModes: [ReadWriteOnce], resources: *r}}
  - {PersistentVolumeClaim: no-driver, spec: {storageClassName: $NS, accessModes: [ReadWriteOnce], resources: *r}}
  - {PersistentVolumeClaim: unused, spec: {accessModes: [ReadWriteOnce], resources: *r}}
- sleep: 2
- make:
  - {Pod: waits, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: no-class}}]}}
  - {Pod: typo, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: absent}}]}}
- look: persistentvolumeclaims events
- k: get pvc
---
name: volume-protection
lasts: 40
steps:
- make: {PersistentVolumeClaim: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- sleep: 1
- make: {Pod: user, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
- until: pods status.phase=Running 1
- k: delete pvc data --wait=false
- look: persistentvolumeclaims
- k: get pvc
- make: {Pod: late, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
- {look: events, omit: WaitForPodScheduled}
- k: delete pod user
- until: persistentvolumeclaims 0
---
name: volume-ephemeral
steps:
- make: {Pod: web, pod: {volumes: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]}}
- until: pods status.phase=Running 1
- look: persistentvolumeclaims
- k: delete pod web
- until: persistentvolumeclaims 0
---
name: volume-claim-changes
steps:
- make: {PersistentVolumeClaim: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- make: {Pod: user, pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
- until: persistentvolumeclaims status.phase=Bound 1
- k: patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
- k: patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"500Mi"}}}}'
- k: patch pvc data -p '{"spec":{"storageClassName":"other"}}'
  differs: The error lacks the diff of the two versions.
  lines: ^(?!The |exit code )
---
name: volume-reserved
cleanup: [delete pv volume-reserved --wait=false]
lasts: 40
steps:
- make:
    PersistentVolume: $NS
    spec: {storageClassName: $NS, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}, claimRef: {namespace: $NS, name: chosen}}
- make: {PersistentVolumeClaim: other, spec: &claim {storageClassName: $NS, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- look: persistentvolumes persistentvolumeclaims
- make: {PersistentVolumeClaim: chosen, spec: *claim}
- until: persistentvolumeclaims status.phase=Bound 1
- k: delete pv $NS --wait=false
- look: persistentvolumes persistentvolumeclaims
- k: get pv $NS
