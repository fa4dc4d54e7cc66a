# rule: A kubelet starts and replaces a static pod without an API server, and creates its mirror pod later. A restarted kubelet adopts it.
# source: kubernetes.io, "Create static Pods"; pkg/kubelet/pod_workers.go (allowStaticPodStart)
# shows: FileChanged PodKilled

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
fault power_off machine=cp-1
ssh worker-1 "echo '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}' > /etc/kubernetes/manifests/web.yaml"
run 10s
    /etc/kubernetes/manifests/web.yaml on worker-1 was written
must The runtime of worker-1 started container web of pod default/web-worker-1

ssh worker-1 sed -i s/nginx/httpd/ /etc/kubernetes/manifests/web.yaml
run 10s
    /etc/kubernetes/manifests/web.yaml on worker-1 was written
    The kubelet of worker-1 stops pod default/web-worker-1: its manifest was changed
must *stops pod default/web-worker-1: its manifest was changed
must 1 times The runtime of worker-1 started container web *

heal power_off machine=cp-1
run 90s
must The API server stored pod default/web-worker-1: Running, ready*

fault kill_process machine=worker-1 process=kubelet
heal kill_process machine=worker-1 process=kubelet
run 20s
must not The runtime of worker-1 started *
must not *stops pod*
