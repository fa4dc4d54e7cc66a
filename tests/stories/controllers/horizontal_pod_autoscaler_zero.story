# rule: An autoscaler's target must be positive. Pods that request nothing have no utilization.
# source: kubernetes/pkg/apis/autoscaling/validation/validation.go, pkg/controller/podautoscaler/metrics/utilization.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "c", "image": "nginx", "resources": {"requests": {"cpu": "0"}}}]}}}}
run 10s
    deployment.apps/web created

kubectl apply -f - {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "a"}, "spec": {"scaleTargetRef": {"kind": "Deployment", "name": "web", "apiVersion": "apps/v1"}, "maxReplicas": 3, "metrics": [{"type": "Resource", "resource": {"name": "cpu", "target": {"type": "AverageValue", "averageValue": "0"}}}]}}
run 1s
    The HorizontalPodAutoscaler "a" is invalid: spec.metrics[0].resource.target.averageValue: Invalid value: "0": must be positive
must *target.averageValue: Invalid value: "0": must be positive*

kubectl apply -f - {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "b"}, "spec": {"scaleTargetRef": {"kind": "Deployment", "name": "web", "apiVersion": "apps/v1"}, "maxReplicas": 3, "metrics": [{"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Value", "value": "100m"}}}]}}
run 1s
    The HorizontalPodAutoscaler "b" is invalid: spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization
must *must set either a target raw value or a target utilization*

kubectl autoscale deployment web --cpu=50% --max=3
run 90s
    horizontalpodautoscaler.autoscaling/web autoscaled

kubectl get hpa
run 1s
    NAME   REFERENCE        TARGETS              MINPODS   MAXPODS   REPLICAS   AGE
    web    Deployment/web   cpu: <unknown>/50%   1         3         1          90s
must web * <unknown>/50% *
