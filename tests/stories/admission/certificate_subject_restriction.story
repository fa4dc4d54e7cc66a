# rule: Nobody can request a client certificate for the group system:masters.
# source: kubernetes/plugin/pkg/admission/certificates/subjectrestriction/admission.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
kubectl create -f - {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "eve"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth", "digital signature"], "request": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHbU1Gb0NBUUF3SnpFWE1CVUdBMVVFQ2d3T2MzbHpkR1Z0T20xaGMzUmxjbk14RERBS0JnTlZCQU1NQTJWMgpaVEFxTUFVR0F5dGxjQU1oQUR0cUo3ek90cVF0WXFPbzBDcHZEWE5sTWhWM0hlSkRwanJBU0tHTFdkb3BvQUF3CkJRWURLMlZ3QTBFQVRPc21mU1JLNllFVnI1Qy8ycnc0VmllZ3J6aEV6WkFxM3k0QTk0QTBHSmlDRThkd3JPNzkKanFIaUJzdDhlQmlYMzEvUVNUTkVsbEhkZE11WDdtV2JEdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo="}}
run 1s
    Error from server (Forbidden): error when creating "STDIN": certificatesigningrequests.certificates.k8s.io "eve" is forbidden: use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed
must *signer with system:masters group is not allowed
