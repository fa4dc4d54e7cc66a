# rule: The status of a ValidatingAdmissionPolicy warns about expressions that use fields which the covered kinds do not have.
# source: kubernetes/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/typechecking.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 30s
kubectl apply -f - [{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy", "metadata": {"name": "few"}, "spec": {"matchConstraints": {"resourceRules": [{"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["deployments"]}]}, "validations": [{"expression": "object.replicas < 5"}]}}]
run 2s
    validatingadmissionpolicy.admissionregistration.k8s.io/few created

kubectl get validatingadmissionpolicy few -o jsonpath={.status.typeChecking.expressionWarnings[0].warning}
run 2s
    apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'
     | object.replicas < 5
     | ......^
must *undefined field 'replicas'*
