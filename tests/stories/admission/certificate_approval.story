# rule: To approve a certificate request, a user also needs the verb approve on its signer.
# source: kubernetes/plugin/pkg/admission/certificates/approval/admission.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "jane"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/jane created

kubectl create clusterrole officer --verb=get,update,patch --resource=csr,csr/approval,csr/status
run 1s
    clusterrole.rbac.authorization.k8s.io/officer created

kubectl create clusterrolebinding officer --clusterrole=officer --user=anna
run 1s
    clusterrolebinding.rbac.authorization.k8s.io/officer created

kubectl certificate approve jane --as=anna
run 1s
    Error from server (Forbidden): certificatesigningrequests.certificates.k8s.io "jane" is forbidden: user not permitted to approve requests with signerName "kubernetes.io/kube-apiserver-client"
must *user not permitted to approve requests with signerName*

kubectl create clusterrolebinding approver --clusterrole=system:certificates.k8s.io:kube-apiserver-client-approver --user=anna
run 1s
    clusterrolebinding.rbac.authorization.k8s.io/approver created

kubectl certificate approve jane --as=anna
run 1s
    certificatesigningrequest.certificates.k8s.io/jane approved
must */jane approved
