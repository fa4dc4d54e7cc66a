# rule: A container that the kubelet stops for a failed probe or a new image is restarted, even if it exits with 0. A probe can have its own grace period.
# source: kubernetes/pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions), kuberuntime_container.go (setTerminationGracePeriod)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx", "livenessProbe": {"tcpSocket": {"port": 81}}}], "restartPolicy": "OnFailure"}}
run 45s
    pod/web created

kubectl get pod web
run 1s
    NAME   READY   STATUS    RESTARTS      AGE
    web    1/1     Running   1 (15s ago)   45s
must web * Running * 1 (*

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "once"}, "spec": {"containers": [{"name": "c", "image": "nginx"}], "restartPolicy": "Never"}}
run 10s
    pod/once created

kubectl set image pod/once c=nginx:1.27
run 15s
    pod/once image updated

kubectl get pod once
run 1s
    NAME   READY   STATUS    RESTARTS      AGE
    once   1/1     Running   1 (15s ago)   25s
must once * Running * 1 (*

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "stuck"}, "spec": {"containers": [{"name": "c", "image": "busybox:1.36", "command": ["sh", "-c", "sleep 1000"], "livenessProbe": {"exec": {"command": ["false"]}, "terminationGracePeriodSeconds": 5}}], "terminationGracePeriodSeconds": 600}}
run 45s
    pod/stuck created

kubectl get pod stuck
run 1s
    NAME    READY   STATUS    RESTARTS      AGE
    stuck   1/1     Running   1 (10s ago)   45s
must stuck * Running * 1 (*
