# rule: Every cluster has the Service kubernetes, whose endpoints are the API servers. Containers get its address as variables.
# source: kubernetes/pkg/controlplane/controller/kubernetesservice, pkg/kubelet/kubelet_pods.go (getServiceEnvVarMap)
# shows: TerminalPrinted RulesSynced

cluster control_planes=3 workers=1 zones=1 seed=3 app=none
run 10s
must not *default/kubernetes*

kubectl get services,endpoints,endpointslices
run 1s
    Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
    NAME                 TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE
    service/kubernetes   ClusterIP   10.96.0.1    <none>        443/TCP   10s
    NAME                   ENDPOINTS                                            AGE
    endpoints/kubernetes   192.168.1.1:6443,192.168.1.2:6443,192.168.1.3:6443   10s
    NAME                                        ADDRESSTYPE   PORTS   ENDPOINTS                             AGE
    endpointslice.discovery.k8s.io/kubernetes   IPv4          6443    192.168.1.1,192.168.1.2,192.168.1.3   10s
must service/kubernetes * ClusterIP * 10.96.0.1 * 443/TCP *
must endpoints/kubernetes * 192.168.1.1:6443,192.168.1.2:6443,192.168.1.3:6443 *

kubectl run web --image=nginx
run 10s
    pod/web created

kubectl exec web -- sh -c 'curl -sk -o /dev/null -w %{http_code} https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/api'
run 1s
    403
must 403
