# rule: With maxSurge, a DaemonSet deletes the old pod of a node only when the new one is ready.
# source: kubernetes/pkg/controller/daemon/update.go (rollingUpdate)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}, "selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"containers": [{"name": "agent", "image": "nginx"}]}}}}
run 10s
    DaemonSet default/agent has a new template, which its controller keeps as agent-57c8f94c8b
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
must DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod

kubectl set image daemonset/agent agent=nginx:1.161
run 20s
    DaemonSet default/agent has a new template, which its controller keeps as agent-5d95666c5
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
must 1 times DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
must not DaemonSet default/agent replaces *

kubectl set image daemonset/agent agent=nginx:1.27
run 20s
    DaemonSet default/agent has a new template, which its controller keeps as agent-54cbd4f6b6
    DaemonSet default/agent replaces 1 pod: its controller deletes it
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
    DaemonSet default/agent replaces 1 pod: its controller deletes it
must 2 times DaemonSet default/agent replaces 1 pod: its controller deletes it
