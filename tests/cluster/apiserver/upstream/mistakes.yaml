# Mistakes whose error message is compared. Each maps a JSON pointer in a manifest to a wrong value.
Pod/containers:
  - /spec/containers/0/env/0/valueFrom: {fieldRef: {fieldPath: metadata.name}}
  - /spec/containers/0/env/0/name: ""
  - /spec/containers/0/env/0/name: A=B
  - /spec/containers/0/envFrom/0/prefix: A=B
  - /spec/containers/0/envFrom/0/secretRef: {name: passwords}
  - /spec/containers/0/ports/1: {name: http, containerPort: 81}
  - /spec/containers/0/ports/0/name: a-much-too-long-name
  - /spec/containers/0/ports/0/name: two--hyphens
  - /spec/containers/0/restartPolicy: Sometimes
  - /spec/containers/0/resizePolicy/0/resourceName: ""
  - /spec/containers/0/resizePolicy/0/restartPolicy: ""
  - /spec/containers/0/resources/limits/example.com~1gpu: 1500m
  - /spec/containers/0/startupProbe/successThreshold: 2
  - /spec/containers/0/startupProbe/exec: {command: ["true"]}
  - /spec/containers/0/securityContext/seccompProfile: {type: ""}
  - /spec/containers/0/securityContext/seccompProfile/localhostProfile: /absolute
  - /spec/containers/0/securityContext/appArmorProfile/type: ""
  - /spec/containers/0/securityContext/appArmorProfile/type: Localhost
  - /spec/containers/0/image: " nginx"
  - /spec/containers/1/env/0/valueFrom/fieldRef/fieldPath: status.phase
  - /spec/containers/1/env/0/valueFrom/secretKeyRef: {name: passwords, key: a}
  - /spec/containers/3/env/0/valueFrom/configMapKeyRef/key: ""
  - /spec/containers/4/env/0/valueFrom/secretKeyRef/key: ""
  - /spec/containers/5/env/0/valueFrom/resourceFieldRef/resource: ""
Pod/volumes:
  - /spec/volumes/0/configMap: {name: settings}
  - /spec/containers/0/volumeMounts/0/subPathExpr: $(NAME)
  - /spec/containers/0/volumeMounts/0/subPath: /absolute
  - /spec/containers/0/volumeMounts/1/subPathExpr: /absolute
  - /spec/volumes/3/configMap/items/0/path: /absolute
  - /spec/volumes/5/nfs/path: ""
  - /spec/volumes/6/csi/driver: ""
  - /spec/volumes/7/downwardAPI/defaultMode: 1000
  - /spec/volumes/7/downwardAPI/items/0/mode: 1000
  - /spec/volumes/7/downwardAPI/items/0/path: /absolute
  - /spec/volumes/7/downwardAPI/items/0/resourceFieldRef: {containerName: web, resource: limits.cpu}
  - /spec/volumes/8/projected/sources/2/serviceAccountToken/path: /absolute
Pod/placement:
  - /spec/os/name: ""
  - /spec/containers/0/ports/0/hostPort: 8080
  - /spec/securityContext/sysctls/0/name: ""
  - /spec/tolerations/0: {key: busy, effect: Sometimes}
  - /spec/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/0/podAffinityTerm/topologyKey: ""
  - /spec/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/0/podAffinityTerm/matchLabelKeys: [a]
Deployment/web:
  - /spec/template/spec/preemptionPolicy: Sometimes
Service/balanced:
  - /spec/ports/1/name: http
Service/headless:
  - /spec/type: Internal
Ingress/web:
  - /spec/rules/0/http/paths/0: {path: /, backend: {service: {name: web, port: {number: 80}}}}
  - /spec/defaultBackend/service/name: ""
  - /spec/defaultBackend/service/port/number: 80
NetworkPolicy/web:
  - /spec/egress/0/to/0/ipBlock: {cidr: ""}
  - /spec/egress/0/to/0/ipBlock/except/0: 192.0.2.0/24
  - /spec/ingress/0/ports/0/endPort: 90
PersistentVolumeClaim/data:
  - /spec/accessModes/1: ReadWriteOncePod
StorageClass/fast:
  - /provisioner: ""
RuntimeClass/fast:
  - /handler: ""
PriorityClass/high:
  - /preemptionPolicy: ""
HorizontalPodAutoscaler/web:
  - /spec/minReplicas: 0
  - /spec/scaleTargetRef/kind: ""
  - /spec/scaleTargetRef/name: ""
  - /spec/metrics/1/pods/metric/name: ""
  - /spec/metrics/1/pods/target/type: ""
RoleBinding/reader:
  - /roleRef/name: ""
CustomResourceDefinition/lamps.example.com:
  - /spec/versions/0/additionalPrinterColumns/0/type: ""
  - /spec/versions/0/subresources/scale/statusReplicasPath: ""
