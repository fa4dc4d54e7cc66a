# Incident 8.1: somebody has restricted the traffic of web, and forgotten DNS.
control_planes: 3
workers: 4
zones: 2
seed: 61
app: shop
system_pods: dns
hidden: machines
warm_up: 250
past:
- '@13s kubectl apply -f - [{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "web-only-to-api", "namespace": "shop"}, "spec": {"podSelector": {"matchLabels": {"app": "web"}}, "policyTypes": ["Egress"], "egress": [{"to": [{"podSelector": {"matchLabels": {"app": "api"}}}], "ports": [{"port": 8080}]}]}}]'
