# rule: A DaemonSet runs one pod on each matching node, including new nodes. An update replaces the pods one by one.
# source: kubernetes/pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode), update.go (rollingUpdate)
# shows: PlanMade

cluster control_planes=1 workers=2 zones=1 seed=5 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"containers": [{"name": "agent", "image": "pause"}]}}}}
run 10s
    DaemonSet default/agent has a new template, which its controller keeps as agent-6f79579bd8
    DaemonSet default/agent lacks a pod on 2 nodes: its controller creates 2 pods
must DaemonSet default/agent lacks a pod on 2 nodes: its controller creates 2 pods

machine add worker-3 zone=a
run 20s
    node worker-3 has no range of pod addresses, so it gets 10.244.3.0/24
    The node controller takes not-ready:NoSchedule off worker-3
    The node controller takes not-ready:NoSchedule off worker-3
    DaemonSet default/agent lacks a pod on worker-3: its controller creates 1 pod
must 1 times DaemonSet default/agent lacks a pod on worker-3: its controller creates 1 pod

kubectl set image daemonset/agent agent=nginx
run 30s
    DaemonSet default/agent has a new template, which its controller keeps as agent-57c8f94c8b
    DaemonSet default/agent replaces 1 pod: its controller deletes it
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod
    DaemonSet default/agent replaces 1 pod: its controller deletes it
    DaemonSet default/agent lacks a pod on worker-2: its controller creates 1 pod
    DaemonSet default/agent replaces 1 pod: its controller deletes it
    DaemonSet default/agent lacks a pod on worker-3: its controller creates 1 pod
must 3 times DaemonSet default/agent replaces 1 pod: its controller deletes it

kubectl taint nodes worker-1 heat=high:NoExecute
run 5s
    DaemonSet default/agent no longer wants 1 pod: its controller deletes it
    worker-1 is tainted heat; default/agent-99xmp does not tolerate it: the taint eviction controller deletes it
must 1 times DaemonSet default/agent no longer wants 1 pod: its controller deletes it
must not *its controller creates*
