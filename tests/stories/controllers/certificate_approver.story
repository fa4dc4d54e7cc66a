# rule: A kubelet's request for a client certificate is approved automatically, once a role allows the kubelet to get one.
# source: kubernetes/pkg/controller/certificates/approver/sarapprove.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl delete clusterrolebinding kubeadm:node-autoapprove-certificate-rotation
run 1s
    clusterrolebinding.rbac.authorization.k8s.io "kubeadm:node-autoapprove-certificate-rotation" deleted

kubectl create --as=system:node:worker-1 --as-group=system:nodes -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "renewal"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client-kubelet", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHMU1Ha0NBUUF3TmpFVk1CTUdBMVVFQ2d3TWMzbHpkR1Z0T201dlpHVnpNUjB3R3dZRFZRUUREQlJ6ZVhOMApaVzA2Ym05a1pUcDNiM0pyWlhJdE1UQXFNQVVHQXl0bGNBTWhBRHRxSjd6T3RxUXRZcU9vMENwdkRYTmxNaFYzCkhlSkRwanJBU0tHTFdkb3BvQUF3QlFZREsyVndBMEVBYU1GUjdKem81VFFrUUU5VVZFeFpML1NQZXFDcCtGT0IKcExYdEVLUGlTVktFbktqM2tmck9wM0did2VTUHBwMm9hSlBlcHNuNXZHVWNXUFJjcGhpS0FRPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=="}}
run 1s
    certificatesigningrequest.certificates.k8s.io/renewal created

kubectl get csr
run 1s
    NAME      AGE   SIGNERNAME                                    REQUESTOR              REQUESTEDDURATION   CONDITION
    renewal   1s    kubernetes.io/kube-apiserver-client-kubelet   system:node:worker-1   <none>              Pending
must *Pending*

kubectl create clusterrolebinding rotation --clusterrole=system:certificates.k8s.io:certificatesigningrequests:selfnodeclient --group=system:nodes
run 10s
    clusterrolebinding.rbac.authorization.k8s.io/rotation created
    system:node:worker-1 may get a self kubelet client certificate, so request renewal is approved
    Certificate request renewal is approved, so it is signed
must *so request renewal is approved

kubectl get csr
run 1s
    NAME      AGE   SIGNERNAME                                    REQUESTOR              REQUESTEDDURATION   CONDITION
    renewal   12s   kubernetes.io/kube-apiserver-client-kubelet   system:node:worker-1   <none>              Approved,Issued
must *Approved,Issued*
