# rule: If a policy refuses a generated name, the next attempt gets another one.
# source: kubernetes/staging/src/k8s.io/apiserver/pkg/storage/names/generate.go
# shows: RequestRefused

cluster control_planes=1 workers=1 zones=1 seed=28 app=none
run 10s
kubectl apply -f - {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy", "metadata": {"name": "names"}, "spec": {"matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}, "validations": [{"expression": "object.metadata.name.matches('[2-9]$')", "message": "a name must end with a digit"}]}}
kubectl apply -f - {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": "names"}, "spec": {"policyName": "names", "validationActions": ["Deny"]}}
run 1s
kubectl create deployment web --image=pause
run 30s
    The API server on cp-1 refused system:serviceaccount:kube-system:replicaset-controller to create pods: pods "web-54f696cc94-hp96k" is forbidden: ValidatingAdmissionPolicy 'names' with binding 'names' denied request: a name must end with a digit
    The API server on cp-1 refused system:serviceaccount:kube-system:replicaset-controller to create pods: pods "web-54f696cc94-4kq8s" is forbidden: ValidatingAdmissionPolicy 'names' with binding 'names' denied request: a name must end with a digit
must *a name must end with a digit

kubectl get deployment web -o jsonpath=ready:{.status.readyReplicas}
run 1s
must *ready:1
