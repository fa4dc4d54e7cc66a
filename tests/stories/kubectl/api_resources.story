# rule: kubectl api-resources lists each resource once, in its preferred version.
# source: k8s.io/kubectl/pkg/cmd/apiresources/apiresources.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl api-resources --api-group=autoscaling -o name
run 1s
    horizontalpodautoscalers.autoscaling
must 1 times horizontalpodautoscalers.autoscaling

kubectl api-resources --api-group=autoscaling
run 1s
    NAME                       SHORTNAMES   APIVERSION       NAMESPACED   KIND
    horizontalpodautoscalers   hpa          autoscaling/v2   true         HorizontalPodAutoscaler
must * autoscaling/v2 *
must not * autoscaling/v1 *
