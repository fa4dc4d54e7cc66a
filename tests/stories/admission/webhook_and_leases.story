# rule: A failing webhook for all resources also refuses the renewal of Leases by kubelets, the scheduler and the controller manager. The controller manager then loses its leadership.
# source: seen on a real kube-apiserver 1.34.3 (a write of a node Lease as that node is refused)
# shows: TerminalPrinted TerminalWrote

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 30s
kubectl apply -f - [{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "all"}, "webhooks": [{"name": "all.example.org", "failurePolicy": "Fail", "sideEffects": "None", "admissionReviewVersions": ["v1"], "clientConfig": {"service": {"name": "gone", "namespace": "default"}}, "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE", "UPDATE"], "resources": ["*"]}]}]}]
run 120s
    validatingwebhookconfiguration.admissionregistration.k8s.io/all created

kubectl get lease -A -o custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime
run 2s
    NAME                      RENEWED
    cp-1                      2026-01-01T00:00:20.905338Z
    worker-1                  2026-01-01T00:00:20.466848Z
    worker-2                  2026-01-01T00:00:20.824776Z
    kube-controller-manager   2026-01-01T00:00:28.137961Z
    kube-scheduler            2026-01-01T00:00:28.138961Z
must worker-1 *T00:00:*
must kube-scheduler *T00:00:*
