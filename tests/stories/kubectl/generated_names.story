# rule: kubectl create accepts an image name with an underscore, and a TLS rule without a host.
# source: kubectl/pkg/cmd/create/create_deployment.go (sanitizeAndUniquify), create_ingress.go (buildTLSRules)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=31 app=none
run 10s
kubectl create deployment names --image=registry.k8s.io/serve_hostname
run 1s
    deployment.apps/names created
must deployment.apps/names created

kubectl create ingress names --rule=/a=names:80,tls=certificate
run 1s
    ingress.networking.k8s.io/names created
must ingress.networking.k8s.io/names created
