# rule: A HorizontalPodAutoscaler does not scale up while the usage is within the tolerance in its behavior.
# source: kubernetes/pkg/controller/podautoscaler/horizontal.go (tolerancesForHpa), v1.37
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=6 app=none
run 10s
kubectl apply -f - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "sum"}, "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "sum"}}, "template": {"metadata": {"labels": {"app": "sum"}}, "spec": {"containers": [{"name": "sum", "image": "polinux/stress", "command": ["stress", "--cpu", "1"], "resources": {"requests": {"cpu": "100m"}}}]}}}}
kubectl apply -f - {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "sum"}, "spec": {"maxReplicas": 9, "behavior": {"scaleUp": {"tolerance": "50"}}, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "sum"}}}
run 70s
    deployment.apps/sum created
    horizontalpodautoscaler.autoscaling/sum created
must not HorizontalPodAutoscaler default/sum sets *

kubectl describe hpa sum
run 1s
    Name:                                                  sum
    Namespace:                                             default
    Labels:                                                <none>
    Annotations:                                           <none>
    CreationTimestamp:                                     Thu, 01 Jan 2026 00:00:10 +0000
    Reference:                                             Deployment/sum
    Metrics:                                               ( current / target )
      resource cpu on pods  (as a percentage of request):  1000% (1) / 80%
    Min replicas:                                          1
    Max replicas:                                          9
    Behavior:
      Scale Up:
        Stabilization Window: 0 seconds
        Select Policy: Max
        Policies:
          - Type: Pods     Value: 4    Period: 15 seconds
          - Type: Percent  Value: 100  Period: 15 seconds
      Scale Down:
        Stabilization Window: <default>
        Select Policy: Max
        Policies:
          - Type: Percent  Value: 100  Period: 15 seconds
    Deployment pods:       3 current / 3 desired
    Conditions:
      Type            Status  Reason              Message
      ----            ------  ------              -------
      AbleToScale     True    ReadyForNewScale    recommended size matches current size
      ScalingActive   True    ValidMetricFound    the HPA was able to successfully calculate a replica count from cpu resource utilization (percentage of request)
      ScalingLimited  False   DesiredWithinRange  the desired count is within the acceptable range
    Events:
      Type     Reason                        Age   From                       Message
      ----     ------                        ----  ----                       -------
      Warning  FailedGetResourceMetric       55s   horizontal-pod-autoscaler  failed to get cpu utilization: did not receive metrics for targeted pods (pods might be unready)
      Warning  FailedComputeMetricsReplicas  55s   horizontal-pod-autoscaler  invalid metrics (1 invalid out of 1), first error is: failed to get cpu resource metric value: failed to get cpu utilization: did not receive metrics for targeted pods (pods might be unready)
must *ValidMetricFound*
