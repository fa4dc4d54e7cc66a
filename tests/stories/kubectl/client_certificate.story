# rule: A certificate that the cluster has issued signs its holder in as its common name, until it expires.
# source: kubernetes.io, "Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest"
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "openssl genrsa -out myuser.key 3072"
run 1s

shell "openssl req -new -key myuser.key -out myuser.csr -subj \"/CN=myuser\""
run 1s

shell "cat myuser.csr | base64 | tr -d \"\\n\""
run 1s
must LS0t*

shell "cat <<EOF | kubectl apply -f -\napiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata:\n  name: myuser # example\nspec:\n  request: $(cat myuser.csr | base64 | tr -d \"\\n\")\n  signerName: kubernetes.io/kube-apiserver-client\n  expirationSeconds: 86400  # one day\n  usages:\n  - client auth\nEOF"
run 1s
must */myuser created

shell "kubectl get csr"
run 1s
must myuser *Pending

shell "kubectl certificate approve myuser"
run 1s
must */myuser approved

shell "kubectl get csr/myuser -o yaml"
run 1s
must *certificate: LS0t*

shell "kubectl get csr myuser -o jsonpath='{.status.certificate}'| base64 -d > myuser.crt"
run 1s

shell "kubectl config set-credentials myuser --client-key=myuser.key --client-certificate=myuser.crt --embed-certs=true"
run 1s
must User "myuser" set.

shell "kubectl config set-context myuser --cluster=kubernetes --user=myuser"
run 1s

shell "kubectl --context myuser auth whoami"
run 1s
must Username *myuser

shell "kubectl --context myuser get pods"
run 1s
must *User "myuser" cannot list*

shell "kubectl create role developer --verb=create --verb=get --verb=list --verb=update --verb=delete --resource=pods"
run 1s

shell "kubectl create rolebinding developer-binding-myuser --role=developer --user=myuser"
run 1s

shell "kubectl --context myuser get pods"
run 1s
must No resources found*

shell "openssl x509 -in myuser.crt -noout -subject -issuer -dates"
run 1s
must notAfter=Jan  1 23:55:* 2026 GMT
