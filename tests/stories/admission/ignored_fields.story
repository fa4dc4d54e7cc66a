# rule: Setting a field that is not simulated returns a warning.
# source: kubernetes.io/blog/2020/09/03/warnings
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx"}], "shareProcessNamespace": true, "volumes": [{"name": "data", "nfs": {"server": "files", "path": "/"}}]}}
run 1s
    Warning: this cluster stores spec.shareProcessNamespace, but no component acts on it
    Warning: this cluster stores spec.volumes[0].nfs, but no component acts on it
    pod/web created
must Warning: this cluster stores spec.shareProcessNamespace, but no component acts on it
must Warning: *volumes?0?.nfs*

kubectl create service clusterip web --tcp=80
run 1s
    service/web created
must not Warning*

kubectl annotate service web service.kubernetes.io/topology-mode=Auto
run 1s
    Warning: this cluster stores metadata.annotations[service.kubernetes.io/topology-mode], but no component acts on it
    service/web annotated
must Warning: this cluster stores *topology-mode*
