# rule: Setting a field that is not simulated returns a warning.
# source: kubernetes.io/blog/2020/09/03/warnings
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx"}], "runtimeClassName": "gvisor", "volumes": [{"name": "data", "nfs": {"server": "files", "path": "/"}}]}}
run 1s
    Warning: this cluster stores spec.runtimeClassName, but no component acts on it
    Warning: this cluster stores spec.volumes[0].nfs, but no component acts on it
    pod/web created
must Warning: this cluster stores spec.runtimeClassName, but no component acts on it
must Warning: *volumes?0?.nfs*

kubectl create service clusterip web --tcp=80
run 1s
    service/web created
must not Warning*

kubectl patch service web -p '{"spec": {"externalIPs": ["192.0.2.7"]}}'
run 1s
    Warning: this cluster stores spec.externalIPs, but no component acts on it
    service/web patched
must Warning: this cluster stores spec.externalIPs*
