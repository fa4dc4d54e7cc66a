# rule: A missing request defaults to the limit in a pod, but not in a template. So it follows when the limit changes.
# source: kubernetes/pkg/apis/core/v1/defaults.go (SetDefaults_Pod)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "c", "image": "nginx", "resources": {"limits": {"memory": "512Mi"}}}]}}}}
run 10s
    deployment.apps/web created

kubectl set resources deployment/web --limits=memory=128Mi
run 15s
    deployment.apps/web resource requirements updated
must deployment.apps/web resource requirements updated

kubectl get pods -o jsonpath='{.items[*].spec.containers[0].resources.requests.memory}'
run 1s
    128Mi
must 128Mi
