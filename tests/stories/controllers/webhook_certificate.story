# rule: Programs in the manifests of ingress-nginx and Argo CD create Secrets, and other pods start when these exist.
# source: github.com/kubernetes/ingress-nginx, deploy/static/provider/cloud/deploy.yaml; images/kube-webhook-certgen/rootfs/cmd/create.go
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "create"}, "spec": {"template": {"spec": {"restartPolicy": "OnFailure", "containers": [{"name": "create", "image": "registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9", "args": ["create", "--secret-name=admission"]}]}}}}
run 10s
    Job default/create has 0 of 1 active pod: its controller creates 1
    Pod default/create-cz855 makes a certificate for a webhook, and keeps it in Secret admission
    Job default/create counts 1 finished pod

kubectl get job/create secret/admission
run 1s
must *Complete*
must *admission*Opaque*3*

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "redis"}, "spec": {"initContainers": [{"name": "init", "image": "quay.io/argoproj/argocd:v3.0.0", "command": ["argocd", "admin", "redis-initial-password"]}], "containers": [{"name": "redis", "image": "redis:8", "env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "argocd-redis", "key": "auth"}}}]}]}}
run 15s
    Pod default/redis makes a password, and keeps it in Secret argocd-redis

kubectl get pods,secrets
run 1s
must *pod/redis*1/1*Running*
must *argocd-redis*Opaque*1*
