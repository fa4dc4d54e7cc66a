# rule: kubectl certificate adds the condition Approved or Denied to a certificate request. The decision is final.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/certificates/certificates.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "jane"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/jane created

kubectl certificate approve jane
run 1s
    certificatesigningrequest.certificates.k8s.io/jane approved
must */jane approved

kubectl certificate deny jane
run 1s
    error: certificate signing request "jane" is already Approved
must *is already Approved

kubectl describe csr jane
run 1s
    Name:               jane
    Labels:             <none>
    Annotations:        <none>
    CreationTimestamp:  Thu, 01 Jan 2026 00:00:10 +0000
    Requesting User:    kubernetes-admin
    Signer:             kubernetes.io/kube-apiserver-client
    Status:             Approved,Issued
    Subject:
             Common Name:    jane
             Serial Number:
             Organization:   dev
    Events:  <none>
must *Common Name:*jane*
