# rule: A DaemonSet deletes a pod that has failed, and creates a new one.
# source: kubernetes/pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"containers": [{"name": "agent", "image": "nginx"}]}}}}
run 10s
    DaemonSet default/agent has a new template, which its controller keeps as agent-57c8f94c8b
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
must DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod

kubectl patch pod {pod:agent} -p '{"spec":{"activeDeadlineSeconds":12}}'
run 20s
    DaemonSet default/agent replaces 1 pod: its controller deletes it
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
must DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod

kubectl get events --field-selector=reason=FailedDaemonPod
run 1s
must *Found failed daemon pod default/agent-* on node worker-1, will try to kill it
