# rule: A StatefulSet or a DaemonSet that is deleted with --cascade=orphan and created again adopts its revisions and its pods.
# source: kubernetes/pkg/controller/statefulset/stateful_set.go (adoptOrphanRevisions), daemon/update.go (controlledHistories)
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
run 1s
    statefulset.apps/db created
    StatefulSet default/db has a new template, which its controller keeps as db-6b56974c94
    StatefulSet default/db lacks db-0: its controller creates 1 pod

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
run 8s
    daemonset.apps/agent created
    DaemonSet default/agent has a new template, which its controller keeps as agent-6bcdf4f4fc
    DaemonSet default/agent lacks a pod on worker-1: its controller creates 1 pod

kubectl delete statefulset/db daemonset/agent --cascade=orphan
run 2s
    default/db is deleted and leaves what it owns: 2 objects without an owner
    default/agent is deleted and leaves what it owns: 2 objects without an owner
    statefulset.apps "db" deleted from default namespace
    daemonset.apps "agent" deleted from default namespace

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
run 2s
    statefulset.apps/db created
    default/db-6b56974c94 has no controller and matches db, which adopts it
    default/db-0 has no controller and matches db, which adopts it
must default/db-0 has no controller and matches db, which adopts it
must not * lacks db-0*

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
run 2s
    daemonset.apps/agent created
    default/agent-6bcdf4f4fc has no controller and matches agent, which adopts it
    default/agent-zklw5 has no controller and matches agent, which adopts it
must 2 times default/agent-* has no controller and matches agent, which adopts it

kubectl get statefulsets,daemonsets,pods
run 1s
    NAME                  READY   AGE
    statefulset.apps/db   1/1     4s
    NAME                   DESIRED   CURRENT   READY   UP-TO-DATE   AVAILABLE   NODE SELECTOR   AGE
    daemonset.apps/agent   1         1         1       1            1           <none>          2s
    NAME              READY   STATUS    RESTARTS   AGE
    pod/agent-zklw5   1/1     Running   0          14s
    pod/db-0          1/1     Running   0          15s
must statefulset.apps/db * 1/1 *
must 1 times pod/agent-*
