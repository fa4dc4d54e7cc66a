# rule: A kubelet leaves an API server that has fallen silent after 45 s. The grace period for nodes is 50 s, so its node usually stays ready.
# source: kubernetes/staging/src/k8s.io/apimachinery/pkg/util/net/http.go (HTTP2_READ_IDLE_TIMEOUT_SECONDS 30, HTTP2_PING_TIMEOUT_SECONDS 15); kubernetes/kubernetes issue 121793
# shows: MachineWentDown ConnectionLost

cluster control_planes=3 workers=6 zones=1 seed=11 app=none
run 30s
fault power_off machine=cp-2
    cp-2 lost its power; its processes are gone

run 120s
    workstation/installer lost its connection to cp-2/api-server: it did not answer a ping for 15 s
    worker-4/kube-proxy lost its connection to cp-2/api-server: it did not answer a ping for 15 s
    worker-2/kube-proxy lost its connection to cp-2/api-server: it did not answer a ping for 15 s
    worker-5/kubelet lost its connection to cp-2/api-server: it did not answer a ping for 15 s
    worker-2/kubelet lost its connection to cp-2/api-server: it did not answer a ping for 15 s
must worker-*/kubelet *connection* within 46s
must cp-2 has been silent for 50 s*
must 1 times *has been silent for 50 s*
must not The API server stored node worker-*: Ready is Unknown*
