# rule: Once an hour, certificate requests that were decided more than an hour ago are deleted. Pending ones stay for a day.
# source: kubernetes/pkg/controller/certificates/cleaner/cleaner.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "denied"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/denied created

kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "pending"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/pending created

kubectl certificate deny denied
run 1s
    certificatesigningrequest.certificates.k8s.io/denied denied

run 119m
must not *is old*

run 1m
    Certificate request denied is old, so it is deleted
must Certificate request denied is old, so it is deleted

kubectl get csr -o name
run 1s
    certificatesigningrequest.certificates.k8s.io/pending
must */pending
must not */denied*
