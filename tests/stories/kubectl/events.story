# rule: events prints what components have written about objects, the oldest first.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/events/events.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=65 app=none
run 10s
kubectl events -n kube-public
run 1s
    No events found in kube-public namespace.
must No events found in kube-public namespace.

kubectl run web --image=nginx
kubectl run huge --image=nginx:no-such-tag
run 10s
    pod/web created
    pod/huge created

kubectl events --for pod/huge --types=Warning
run 1s
    LAST SEEN   TYPE      REASON   OBJECT     MESSAGE
    9s          Warning   Failed   Pod/huge   Failed to pull image "nginx:no-such-tag": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:no-such-tag": failed to resolve reference "docker.io/library/nginx:no-such-tag": docker.io/library/nginx:no-such-tag: not found
    9s          Warning   Failed   Pod/huge   Error: ErrImagePull
    7s          Warning   Failed   Pod/huge   Error: ImagePullBackOff
must *Warning   Failed*Pod/huge*
