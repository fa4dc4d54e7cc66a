# rule: A certificate that the cluster has issued signs its holder in as its common name.
# source: kubernetes.io, "Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest"
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "openssl genrsa -out myuser.key 3072"
    [simulated] This is an Ed25519 key. No other algorithm is available here.

run 1s
shell "openssl req -new -key myuser.key -out myuser.csr -subj \"/CN=myuser\""
    openssl printed nothing

run 1s
shell "cat myuser.csr | base64 | tr -d \"\\n\""
    LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUU1FUUNBUUF3RVRFUE1BMEdBMVVFQXd3R2JYbDFjMlZ5TUNvd0JRWURLMlZ3QXlFQTNsTkhocEd1dlZPUwp1enB1U0Q2NkphdDM3S1VQQjVYVlZBOWRHRzdFOFlhZ0FEQUZCZ01yWlhBRFFRQUhoMzdyb01yQzA5RVhkeVVMCmoyc2xGL2k4MkFvSE1wcU9hL0VvWlNuZnFsTTZySHRFclVSMlhIajVwYmt2bFdnYjQzbUk1OEptZWdpV0YzSE4KR1ZNQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K

run 1s
must LS0t*

shell "cat <<EOF | kubectl apply -f -\napiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata:\n  name: myuser # example\nspec:\n  request: $(cat myuser.csr | base64 | tr -d \"\\n\")\n  signerName: kubernetes.io/kube-apiserver-client\n  expirationSeconds: 86400  # one day\n  usages:\n  - client auth\nEOF"
run 1s
    certificatesigningrequest.certificates.k8s.io/myuser created
must */myuser created

shell "kubectl get csr"
run 1s
    NAME     AGE   SIGNERNAME                            REQUESTOR          REQUESTEDDURATION   CONDITION
    myuser   1s    kubernetes.io/kube-apiserver-client   kubernetes-admin   24h                 Pending
must myuser *Pending

shell "kubectl certificate approve myuser"
run 1s
    certificatesigningrequest.certificates.k8s.io/myuser approved
must */myuser approved

shell "kubectl get csr/myuser -o yaml"
run 1s
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata:
      annotations:
        kubectl.kubernetes.io/last-applied-configuration: |
          {"apiVersion":"certificates.k8s.io/v1","kind":"CertificateSigningRequest","metadata":{"annotations":{},"name":"myuser"},"spec":{"expirationSeconds":86400,"request":"LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUU1FUUNBUUF3RVRFUE1BMEdBMVVFQXd3R2JYbDFjMlZ5TUNvd0JRWURLMlZ3QXlFQTNsTkhocEd1dlZPUwp1enB1U0Q2NkphdDM3S1VQQjVYVlZBOWRHRzdFOFlhZ0FEQUZCZ01yWlhBRFFRQUhoMzdyb01yQzA5RVhkeVVMCmoyc2xGL2k4MkFvSE1wcU9hL0VvWlNuZnFsTTZySHRFclVSMlhIajVwYmt2bFdnYjQzbUk1OEptZWdpV0YzSE4KR1ZNQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K","signerName":"kubernetes.io/kube-apiserver-client","usages":["client auth"]}}
      creationTimestamp: "2026-01-01T00:00:13Z"
      name: myuser
      resourceVersion: "63"
      uid: 11a14c5c-9a73-4528-ae40-9b93f9e22d12
    spec:
      expirationSeconds: 86400
      groups:
      - kubeadm:cluster-admins
      - system:authenticated
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUU1FUUNBUUF3RVRFUE1BMEdBMVVFQXd3R2JYbDFjMlZ5TUNvd0JRWURLMlZ3QXlFQTNsTkhocEd1dlZPUwp1enB1U0Q2NkphdDM3S1VQQjVYVlZBOWRHRzdFOFlhZ0FEQUZCZ01yWlhBRFFRQUhoMzdyb01yQzA5RVhkeVVMCmoyc2xGL2k4MkFvSE1wcU9hL0VvWlNuZnFsTTZySHRFclVSMlhIajVwYmt2bFdnYjQzbUk1OEptZWdpV0YzSE4KR1ZNQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
      signerName: kubernetes.io/kube-apiserver-client
      usages:
      - client auth
      username: kubernetes-admin
    status:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJLakNCM2FBREFnRUNBaEVBcUtPZ1BTU2lIekxQM0ZPMGxOWjdrakFGQmdNclpYQXdGVEVUTUJFR0ExVUUKQXd3S2EzVmlaWEp1WlhSbGN6QWVGdzB5TlRFeU16RXlNelUxTVRWYUZ3MHlOakF4TURFeU16VTFNVFZhTUJFeApEekFOQmdOVkJBTU1CbTE1ZFhObGNqQXFNQVVHQXl0bGNBTWhBTjVUUjRhUnJyMVRrcnM2YmtnK3VpV3JkK3lsCkR3ZVYxVlFQWFJodXhQR0dvMFl3UkRBVEJnTlZIU1VFRERBS0JnZ3JCZ0VGQlFjREFqQU1CZ05WSFJNQkFmOEUKQWpBQU1COEdBMVVkSXdRWU1CYUFGQW9mLzZzSnh3OWthd2Q5ZDhTZWtpUGljYm1hTUFVR0F5dGxjQU5CQUhpdwplMWdjV1hZdDlwZjRtbXFvYTVSSjFDZGpEeTJhT0M1UHdzczJoUVdHL2VSMm5XL0pXcHF3VmpJS2Z0VENkRlVDCjZadjFkSzlxbjg4OWRYNGRFUU09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      conditions:
      - lastTransitionTime: "2026-01-01T00:00:15Z"
        lastUpdateTime: "2026-01-01T00:00:15Z"
        message: This CSR was approved by kubectl certificate approve.
        reason: KubectlApprove
        status: "True"
        type: Approved
must *certificate: LS0t*

shell "kubectl get csr myuser -o jsonpath='{.status.certificate}'| base64 -d > myuser.crt"
run 1s
    kubectl printed nothing

shell "kubectl config set-credentials myuser --client-key=myuser.key --client-certificate=myuser.crt --embed-certs=true"
    User "myuser" set.

run 1s
must User "myuser" set.

shell "kubectl config set-context myuser --cluster=kubernetes --user=myuser"
    Context "myuser" created.

run 1s
shell "kubectl --context myuser auth whoami"
run 1s
    ATTRIBUTE   VALUE
    Username    myuser
    Groups      [system:authenticated]
must Username *myuser

shell "kubectl --context myuser get pods"
run 1s
    Error from server (Forbidden): pods is forbidden: User "myuser" cannot list resource "pods" in API group "" in the namespace "default"
must *User "myuser" cannot list*

shell "kubectl create role developer --verb=create --verb=get --verb=list --verb=update --verb=delete --resource=pods"
run 1s
    role.rbac.authorization.k8s.io/developer created

shell "kubectl create rolebinding developer-binding-myuser --role=developer --user=myuser"
run 1s
    rolebinding.rbac.authorization.k8s.io/developer-binding-myuser created

shell "kubectl --context myuser get pods"
run 1s
    No resources found in default namespace.
must No resources found*

shell "openssl x509 -in myuser.crt -noout -subject -issuer -dates"
    subject=CN = myuser
    issuer=CN = kubernetes
    notBefore=Dec 31 23:55:15 2025 GMT
    notAfter=Jan  1 23:55:15 2026 GMT

run 1s
must notAfter=Jan  1 23:55:* 2026 GMT
