# rule: A Secret must have the keys of its type. One for a service account gets a token.
# source: kubernetes/pkg/apis/core/validation/validation.go (ValidateSecret), pkg/controller/serviceaccount/tokens_controller.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "site"}, "type": "kubernetes.io/tls", "stringData": {"tls.crt": "text"}}
run 1s
    The Secret "site" is invalid: data[tls.key]: Required value
must *tls.key?: Required value

kubectl apply -f - {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "robot", "annotations": {"kubernetes.io/service-account.name": "default"}}, "type": "kubernetes.io/service-account-token"}
run 1s
    secret/robot created

kubectl get secret robot
run 1s
    NAME    TYPE                                  DATA   AGE
    robot   kubernetes.io/service-account-token   3      1s
must robot * 3 *
