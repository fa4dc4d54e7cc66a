# rule: A namespace can refuse pods that violate a level of the Pod Security Standards, and warn about workloads.
# source: kubernetes/staging/src/k8s.io/pod-security-admission/admission/admission.go
# shows: RequestRefused

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
kubectl create namespace lab
run 1s
kubectl -n lab run early --image=pause
run 1s
kubectl label namespace lab pod-security.kubernetes.io/enforce=strict
run 1s
    The API server on cp-1 refused kubernetes-admin to patch namespaces: Namespace "lab" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "strict": must be one of privileged, baseline, restricted
must *metadata.labels[[]pod-security.kubernetes.io/enforce]: Invalid value: "strict": must be one of privileged, baseline, restricted

kubectl label namespace lab pod-security.kubernetes.io/enforce=restricted
run 1s
must *Warning: existing pods in namespace "lab" violate the new PodSecurity enforce level "restricted:latest"
must *Warning: early: allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile

kubectl -n lab run late --image=pause
run 1s
    The API server on cp-1 refused kubernetes-admin to create pods: pods "late" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "late" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "late" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "late" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "late" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
must *pods "late" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "late" must set securityContext.allowPrivilegeEscalation=false), *

kubectl apply -f - {"apiVersion": "v1", "kind": "ReplicationController", "metadata": {"name": "web", "namespace": "lab"}, "spec": {"template": {"metadata": {"labels": {"app": "web"}}, "spec": {"hostNetwork": true, "containers": [{"name": "web", "image": "pause"}]}}}}
run 50ms
    The API server on cp-1 refused system:serviceaccount:kube-system:replication-controller to create pods: pods "web-sdxd2" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "web" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "web" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
    The API server on cp-1 refused system:serviceaccount:kube-system:replication-controller to create pods: pods "web-sdxd2" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "web" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "web" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
    The API server on cp-1 refused system:serviceaccount:kube-system:replication-controller to create pods: pods "web-sdxd2" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "web" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "web" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
    The API server on cp-1 refused system:serviceaccount:kube-system:replication-controller to create pods: pods "web-sdxd2" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "web" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "web" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
    The API server on cp-1 refused system:serviceaccount:kube-system:replication-controller to create pods: pods "web-sdxd2" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostNetwork=true), allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "web" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "web" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "web" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
must *Warning: would violate PodSecurity "restricted:latest": host namespaces (hostNetwork=true), *
must *replicationcontroller/web created

kubectl -n lab get events
run 50ms
must *Error creating: pods "web-*" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostNetwork=true), *

kubectl -n lab delete replicationcontroller web
run 1s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "careful", "namespace": "lab"}, "spec": {"securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}}, "containers": [{"name": "one", "image": "pause", "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
run 1s
must *pod/careful created
