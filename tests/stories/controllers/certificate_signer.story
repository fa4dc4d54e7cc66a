# rule: An approved certificate request is signed, if its subject and usages suit its signer.
# source: kubernetes/pkg/controller/certificates/signer/signer.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "jane"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/jane created

kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "node"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client-kubelet", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHY01GQUNBUUF3SFRFTU1Bb0dBMVVFQ2d3RFpHVjJNUTB3Q3dZRFZRUUREQVJxWVc1bE1Db3dCUVlESzJWdwpBeUVBTzJvbnZNNjJwQzFpbzZqUUttOE5jMlV5RlhjZDRrT21Pc0JJb1l0WjJpbWdBREFGQmdNclpYQURRUURjCm95b1ZpVWZjUmxaWmRQTVJQbnVPTjc4Sy9kQWV6WjB2VW4vZzltclpDWm1GU0V6ZEdQK1hLWE9lbGpuSWpIbVkKUnZMWkhieHZ0RzZSbmF0ZnMrQUkKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/node created

kubectl get csr jane
run 1s
    NAME   AGE   SIGNERNAME                            REQUESTOR          REQUESTEDDURATION   CONDITION
    jane   2s    kubernetes.io/kube-apiserver-client   kubernetes-admin   <none>              Pending
must *Pending*

kubectl certificate approve jane node
run 1s
    Certificate request jane is approved, so it is signed
    certificatesigningrequest.certificates.k8s.io/jane approved
    certificatesigningrequest.certificates.k8s.io/node approved
    Certificate request node is approved, but does not suit its signer: subject organization is not system:nodes
must Certificate request jane is approved, so it is signed
must *does not suit its signer: subject organization is not system:nodes

kubectl get csr
run 1s
    NAME   AGE   SIGNERNAME                                    REQUESTOR          REQUESTEDDURATION   CONDITION
    jane   4s    kubernetes.io/kube-apiserver-client           kubernetes-admin   <none>              Approved,Issued
    node   3s    kubernetes.io/kube-apiserver-client-kubelet   kubernetes-admin   <none>              Approved,Failed
must *Approved,Issued*
must *Approved,Failed*
