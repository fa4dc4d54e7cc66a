# rule: A budget with maxUnavailable allows no eviction of a pod whose controller cannot be scaled.
# source: kubernetes/pkg/controller/disruption/disruption.go (getExpectedScale, failSafe)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl create configmap boss
run 1s
    configmap/boss created

shell "owner=$(kubectl get configmap boss -o jsonpath={.metadata.uid}); kubectl apply -f - <<EOF\n{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: boss, uid: $owner, controller: true}]}, spec: {containers: [{name: c, image: nginx}]}}\nEOF"
run 6s
    pod/web created

kubectl create pdb web --selector=app=web --max-unavailable=1
run 1s
    poddisruptionbudget.policy/web created

kubectl get pdb
run 1s
    NAME   MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS   AGE
    web    N/A             1                 0                     1s
must web * N/A * 1 * 0 *
