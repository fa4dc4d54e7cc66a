# rule: A component runs while its manifest is in the kubelet's folder. Without the scheduler, a new pod gets no node.
# source: kubernetes.io, "Create static Pods"
# shows: FileChanged ProcessStopped ProcessStarted ManifestRejected

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp
run 2s
    /etc/kubernetes/manifests/kube-scheduler.yaml on cp-1 was moved or deleted
    scheduler on cp-1 stopped
must scheduler on cp-1 stopped
must The API server removed pod kube-system/kube-scheduler-cp-1*

kubectl run web --image=nginx
run 30s
must not The scheduler chose *

ssh cp-1 "sed 's/^kind: Pod/kind: [Pod/' /tmp/kube-scheduler.yaml > /etc/kubernetes/manifests/kube-scheduler.yaml"
run 2s
    /etc/kubernetes/manifests/kube-scheduler.yaml on cp-1 was written
    The kubelet on cp-1 cannot use /etc/kubernetes/manifests/kube-scheduler.yaml: couldn't parse as pod(yaml: line 3: did not find expected ',' or ']'), please check config file
must The kubelet on cp-1 cannot use *couldn't parse as pod(yaml: line *
must not scheduler started *

ssh cp-1 mv /tmp/kube-scheduler.yaml /etc/kubernetes/manifests
run 20s
    /etc/kubernetes/manifests/kube-scheduler.yaml on cp-1 was written
    scheduler started on cp-1
must The scheduler chose worker-1 for default/web*
