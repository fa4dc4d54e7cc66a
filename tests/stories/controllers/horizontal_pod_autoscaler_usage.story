# rule: A HorizontalPodAutoscaler adds pods while their utilization is above the target, and at most doubles their number at a time.
# source: kubernetes/pkg/controller/podautoscaler/replica_calculator.go (GetResourceReplicas), horizontal.go (calculateScaleUpLimit)
# shows: PlanMade

cluster control_planes=1 workers=2 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    node worker-2 has no range of pod addresses, so it gets 10.244.2.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-2

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "sum"}, "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "sum"}}, "template": {"metadata": {"labels": {"app": "sum"}}, "spec": {"containers": [{"name": "sum", "image": "polinux/stress", "command": ["stress", "--cpu", "1"], "resources": {"requests": {"cpu": "100m"}}}]}}}}
kubectl apply -f - {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "sum"}, "spec": {"maxReplicas": 9, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "sum"}}}
run 70s
    Deployment default/sum has no ReplicaSet of its template: its controller creates sum-6dd6d7ddfb with 3 replicas
    ReplicaSet default/sum-6dd6d7ddfb has 0 of 3 pods: its controller creates 3
    HorizontalPodAutoscaler default/sum sets Deployment sum from 3 to 6 replicas: cpu resource utilization (percentage of request) above target
    Deployment default/sum scales ReplicaSet sum-6dd6d7ddfb up from 3 to 6
    ReplicaSet default/sum-6dd6d7ddfb has 3 of 6 pods: its controller creates 3
    HorizontalPodAutoscaler default/sum sets Deployment sum from 6 to 9 replicas: cpu resource utilization (percentage of request) above target
    Deployment default/sum scales ReplicaSet sum-6dd6d7ddfb up from 6 to 9
    ReplicaSet default/sum-6dd6d7ddfb has 6 of 9 pods: its controller creates 3
must HorizontalPodAutoscaler default/sum sets Deployment sum from 3 to 6 replicas: cpu resource utilization (percentage of request) above target
must HorizontalPodAutoscaler default/sum sets Deployment sum from 6 to 9 replicas: *
