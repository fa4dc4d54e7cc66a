# rule: A PodDisruptionBudget allows an eviction only while enough other pods are healthy, and kubectl drain waits.
# source: kubernetes/pkg/controller/disruption/disruption.go, kubernetes/pkg/registry/core/pod/storage/eviction.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=29 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl cordon worker-1
run 1s
    node/worker-1 cordoned
    The node controller taints worker-1 unschedulable:NoSchedule

kubectl create deployment shop --image=pause --replicas=2
run 3s
    deployment.apps/shop created
    Deployment default/shop has no ReplicaSet of its template: its controller creates shop-654d8b8cd6 with 2 replicas
    ReplicaSet default/shop-654d8b8cd6 has 0 of 2 pods: its controller creates 2

kubectl apply -f - {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "shop"}, "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "shop"}}}}
run 1s
    poddisruptionbudget.policy/shop created
    PodDisruptionBudget default/shop allows 1 eviction now

kubectl get pdb shop
run 1s
    NAME   MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS   AGE
    shop   N/A             1                 1                     1s
must shop *N/A *1 *1 *

kubectl drain worker-2 --ignore-daemonsets --timeout=7s
run 20s
    The node controller taints worker-2 unschedulable:NoSchedule
    PodDisruptionBudget default/shop allows 0 evictions now
    ReplicaSet default/shop-654d8b8cd6 has 1 of 2 pods: its controller creates 1
    PodDisruptionBudget default/shop allows 0 evictions now
    node/worker-2 cordoned
    Warning: ignoring DaemonSet-managed Pods: kube-system/kindnet-tw2l6, kube-system/kube-proxy-5vwfk
    evicting pod default/shop-654d8b8cd6-cr79g
    evicting pod default/shop-654d8b8cd6-dktk2
    error when evicting pods/"shop-654d8b8cd6-dktk2" -n "default" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.
    pod/shop-654d8b8cd6-cr79g evicted
    evicting pod default/shop-654d8b8cd6-dktk2
    error when evicting pods/"shop-654d8b8cd6-dktk2" -n "default" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.
    evicting pod default/shop-654d8b8cd6-dktk2
    There are pending pods in node "worker-2" when an error occurred: error when evicting pods/"shop-654d8b8cd6-dktk2" -n "default": global timeout reached: 7s
    pod/shop-654d8b8cd6-dktk2
    error: unable to drain node "worker-2" due to error: error when evicting pods/"shop-654d8b8cd6-dktk2" -n "default": global timeout reached: 7s, continuing command...
    There are pending nodes to be drained:
     worker-2
    error when evicting pods/"shop-654d8b8cd6-dktk2" -n "default": global timeout reached: 7s
must *(will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.
