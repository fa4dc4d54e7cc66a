# rule: kubectl get --watch fails when its API server falls silent and does not answer a ping.
# source: k8s.io/apimachinery/pkg/watch/streamwatcher.go (receive)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=63 app=none
run 10s
kubectl get configmaps --watch
run 1s
fault power_off machine=cp-1
run 60s
    NAME               DATA   AGE
    kube-root-ca.crt   1      10s
    Error from server (InternalError): an error on the server ("unable to decode an event from the watch stream: http2: client connection lost") has prevented the request from succeeding
must *http2: client connection lost*
