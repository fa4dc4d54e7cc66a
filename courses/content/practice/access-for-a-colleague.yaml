title: Give a new colleague access
minutes: 8
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Manage role based access control (RBAC)
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Understand authentication, authorization and admission control
lessons: ["1.2", "9.4"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  user: [amira, jonas, mei]
  group: [testers, analysts]
setup:
  - kubectl create namespace <ns>
  - openssl genrsa -out <user>.key 2048; openssl req -new -key <user>.key -out <user>.csr -subj /CN=<user>/O=<group>
goal: |
  `~/<user>.csr` on the workstation is the certificate request of a new colleague, and `~/<user>.key` is its
  key.

  - Have the cluster's CA sign the request, and save the certificate as `~/<user>.crt`.
  - Let everyone in the colleague's group list the pods in the namespace `<ns>`. They must not change pods, read
    Secrets, or look into other namespaces.
done: The colleague can list the pods.
checks:
  - say: The certificate signs in as <user>.
    probe: kubectl auth whoami --client-certificate=/root/<user>.crt --client-key=/root/<user>.key
    prints: "*Username* <user>*Groups* ?<group> system:authenticated?*"
  - say: Every member of the group may list the pods in <ns>.
    probe: kubectl get pods -n <ns> --as=somebody --as-group=<group>
  - harm: you granted more than that
    grants: [{to: [<group>, <user>], role: view, in: <ns>}]
hints:
  - >-
    `openssl req -in <user>.csr -noout -subject` shows the user (CN) and the group (O).
  - >-
    Create a CertificateSigningRequest for the signer `kubernetes.io/kube-apiserver-client`, and approve it. Both
    `spec.request` and `status.certificate` are in base64.
solution:
  - |
    kubectl apply -f - <<EOF
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: {name: <user>}
    spec:
      request: $(base64 -w0 <user>.csr)
      signerName: kubernetes.io/kube-apiserver-client
      usages: [client auth]
    EOF
  - kubectl certificate approve <user>
  - run 2s
  - kubectl get csr <user> -o jsonpath='{.status.certificate}' | base64 -d > <user>.crt
  - kubectl create rolebinding <group> -n <ns> --clusterrole=view --group=<group>
another:
  - scp <user>.csr cp-1:/tmp/
  - ssh cp-1 openssl x509 -req -in /tmp/<user>.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -days 30 > <user>.crt
  - kubectl -n <ns> create rolebinding viewers --clusterrole=view --group=<group>
wrong:
  - openssl req -x509 -key <user>.key -out <user>.crt -subj /CN=<user>/O=<group>
  - kubectl create rolebinding <user> -n <ns> --clusterrole=view --user=<user>
explanation: >-
  Kubernetes has no objects for users and groups. The API server takes both from a certificate that its CA has signed.
  It cannot revoke a certificate, so the colleague stays in the group until the certificate expires. Set
  `expirationSeconds` in the request, or that takes a year by default.
