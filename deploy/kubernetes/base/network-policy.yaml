# The namespaces that you label, such as those of your ingress controller and of Prometheus, may reach Caddy and the
# servers. Outgoing traffic is open, because only you know where the database is.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: k8sarch
spec:
  podSelector:
    matchLabels: {app: k8sarch}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app, operator: In, values: [k8sarch, k8sarch-caddy]}
        - namespaceSelector:
            matchLabels: {k8sarch-access: "true"}
      ports:
        - port: 8000
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: k8sarch-caddy
spec:
  podSelector:
    matchLabels: {app: k8sarch-caddy}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {k8sarch-access: "true"}
      ports:
        - port: 80
