# rule: a context names a user and a namespace; kubectl acts as the user of the current context, or of --context.
# source: kubernetes.io, "Organizing Cluster Access Using kubeconfig Files"
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=63 app=none
run 10s
shell "kubectl config set-credentials robot --token=$(kubectl create token default); kubectl config set-context robot --cluster=kubernetes --user=robot --namespace=kube-public"
run 2s
    User "robot" set.
    Context "robot" created.
must Context "robot" created.

kubectl get pods --context=robot
run 1s
    Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:default:default" cannot list resource "pods" in API group "" in the namespace "kube-public"
must *User "system:serviceaccount:default:default" cannot list resource "pods" * in the namespace "kube-public"

kubectl config use-context robot
    Switched to context "robot".

run 1s
kubectl config get-contexts
    CURRENT   NAME                          CLUSTER      AUTHINFO           NAMESPACE
              kubernetes-admin@kubernetes   kubernetes   kubernetes-admin
    *         robot                         kubernetes   robot              kube-public

run 1s
must ?*robot*kubernetes*robot*kube-public

kubectl get pods --user=kubernetes-admin
run 1s
    No resources found in kube-public namespace.
must No resources found in kube-public namespace.
