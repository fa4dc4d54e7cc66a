# rule: The probes of a component need its address and its scheme, and those of the API server need a right.
# source: pkg/probe/http; kubeadm's manifests; the ClusterRole system:public-info-viewer
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "ssh cp-1 sed -i s/HTTPS/HTTP/ /etc/kubernetes/manifests/kube-scheduler.yaml"
    ssh printed nothing

shell "ssh cp-1 sed -i s/bind-address=127.0.0.1/bind-address=192.168.1.1/ /etc/kubernetes/manifests/kube-controller-manager.yaml"
    ssh printed nothing

kubectl delete clusterrolebinding system:public-info-viewer
run 30s
    clusterrolebinding.rbac.authorization.k8s.io "system:public-info-viewer" deleted
must *startup probe of kube-scheduler * statuscode: 400
must *startup probe of kube-controller-manager * connection refused
must *liveness probe of kube-apiserver * statuscode: 403
