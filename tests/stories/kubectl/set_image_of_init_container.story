# rule: kubectl set image also changes init containers.
# source: k8s.io/kubectl/pkg/cmd/set/set_image.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx"}], "initContainers": [{"name": "init", "image": "x.invalid/typo"}]}}
run 5s
    pod/web created

kubectl set image pod/web init=busybox:1.36
run 40s
    pod/web image updated

kubectl get pod web
run 1s
    NAME   READY   STATUS    RESTARTS   AGE
    web    1/1     Running   0          45s
must web * Running *
