# rule: auth can-i asks the API server whether a user may do something.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/auth/cani.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=70 app=none
run 10s
kubectl auth can-i delete pods
run 1s
    yes
must yes

kubectl auth can-i delete nodes --as=ann
run 1s
    Warning: resource 'nodes' is not namespace scoped
    no
must no

kubectl auth whoami
run 1s
    ATTRIBUTE   VALUE
    Username    kubernetes-admin
    Groups      [kubeadm:cluster-admins system:authenticated]
must *kubernetes-admin

kubectl get pods --token=expired
run 1s
    error: You must be logged in to the server (Unauthorized)
must error: You must be logged in to the server (Unauthorized)

kubectl create token nobody
run 1s
    error: failed to create token: serviceaccounts "nobody" not found
must error: failed to create token: serviceaccounts "nobody" not found

kubectl create role reader --verb=get,list --resource=pods/log
run 1s
    role.rbac.authorization.k8s.io/reader created

kubectl create rolebinding reader --role=reader --serviceaccount=default:robot
run 1s
    rolebinding.rbac.authorization.k8s.io/reader created

kubectl auth can-i --list --as=system:serviceaccount:default:robot
run 1s
    Resources                                       Non-Resource URLs                      Resource Names   Verbs
    selfsubjectreviews.authentication.k8s.io        []                                     []               [create]
    selfsubjectaccessreviews.authorization.k8s.io   []                                     []               [create]
    selfsubjectrulesreviews.authorization.k8s.io    []                                     []               [create]
    pods/log                                        []                                     []               [get list]
                                                    [/.well-known/openid-configuration/]   []               [get]
                                                    [/.well-known/openid-configuration]    []               [get]
                                                    [/api/*]                               []               [get]
                                                    [/api]                                 []               [get]
                                                    [/apis/*]                              []               [get]
                                                    [/apis]                                []               [get]
                                                    [/healthz]                             []               [get]
                                                    [/healthz]                             []               [get]
                                                    [/livez]                               []               [get]
                                                    [/livez]                               []               [get]
                                                    [/openapi/*]                           []               [get]
                                                    [/openapi]                             []               [get]
                                                    [/openid/v1/jwks/]                     []               [get]
                                                    [/openid/v1/jwks]                      []               [get]
                                                    [/readyz]                              []               [get]
                                                    [/readyz]                              []               [get]
                                                    [/version/]                            []               [get]
                                                    [/version/]                            []               [get]
                                                    [/version]                             []               [get]
                                                    [/version]                             []               [get]
must *pods/log * [[]get list]*
