# Incident 8.8: CoreDNS may use less memory than before, and api asks it four times as many questions.
control_planes: 3
workers: 4
zones: 2
seed: 61
app: shop
system_pods: dns
rate: 12
hidden: machines
warm_up: 60
past:
- '@6s kubectl set resources deployment/coredns --limits=memory=80Mi -n kube-system'
- '@9s kubectl apply -f - [{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "api", "namespace": "shop"}, "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "api"}}, "strategy": {"rollingUpdate": {"maxSurge": 3}}, "template": {"metadata": {"labels": {"app": "api"}}, "spec": {"containers": [{"name": "api", "image": "shop/api:1.0", "ports": [{"containerPort": 8080}], "readinessProbe": {"httpGet": {"path": "/healthy", "port": 8080}, "periodSeconds": 5}, "resources": {"requests": {"cpu": "250m", "memory": "128Mi"}}, "env": [{"name": "LOOKS_UP", "value": "pay.example.com."}]}]}}}}]'
- '@15s kubectl set env deployment/api LOOKS_UP=pay.example.com -n shop'
