# rule: A Secret for a token is filled when it is created, and deleted with its account.
# source: kubernetes/pkg/controller/serviceaccount/tokens_controller.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create serviceaccount robot
run 1s
    serviceaccount/robot created

kubectl create -f - {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key", "annotations": {"kubernetes.io/service-account.name": "robot"}}, "type": "kubernetes.io/service-account-token"}
run 1s
    secret/key created
    Secret default/key asks for a token of the ServiceAccount default/robot
must *asks for a token of the ServiceAccount default/robot

shell "T=$(kubectl get secret key -o jsonpath={.data.token} | base64 -d); kubectl auth whoami --token=$T; sleep 1; kubectl get secrets --show-labels; kubectl delete serviceaccount robot; kubectl auth whoami --token=$T"
run 3s
    Secret default/key holds a token of the ServiceAccount default/robot, which does not exist
    ATTRIBUTE   VALUE
    Username    system:serviceaccount:default:robot
    Groups      [system:serviceaccounts system:serviceaccounts:default system:authenticated]
    NAME   TYPE                                  DATA   AGE   LABELS
    key    kubernetes.io/service-account-token   3      2s    kubernetes.io/legacy-token-last-used=2026-01-01
    serviceaccount "robot" deleted from default namespace
    error: You must be logged in to the server (Unauthorized)
must *system:serviceaccount:default:robot*
must *You must be logged in*
must *legacy-token-last-used=2026-01-01*

kubectl get secrets
run 1s
    No resources found in default namespace.
must No resources found*
