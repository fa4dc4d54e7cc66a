# rule: A Service that cannot work is refused.
# source: kubernetes/pkg/apis/core/validation/validation.go (ValidateService)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"clusterIP": "None", "type": "NodePort", "ports": [{"port": 80}]}}
run 1s
    The Service "web" is invalid: spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for NodePort services
must *may not be set to 'None' for NodePort services*

kubectl apply -f - {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"ports": [{"name": "a", "port": 80}, {"name": "b", "port": 80}]}}
run 1s
    The Service "web" is invalid: spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}
must *spec.ports?1?: Duplicate value*

kubectl apply -f - {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"type": "NodePort", "ports": [{"name": "a", "port": 80, "nodePort": 30001}, {"name": "b", "port": 81, "nodePort": 30001}]}}
run 1s
    The Service "web" is invalid: spec.ports[1].nodePort: Invalid value: 30001: provided port is already allocated
must *spec.ports?1?.nodePort: *provided port is already allocated*

kubectl apply -f - {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"type": "ExternalName", "externalName": "https://example.com"}}
run 1s
    The Service "web" is invalid: spec.externalName: Invalid value: "https://example.com": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
must *spec.externalName: Invalid value*

kubectl apply -f - {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"ports": [{"port": 80, "targetPort": "80"}]}}
run 1s
    The Service "web" is invalid: spec.ports[0].targetPort: Invalid value: "80": must contain at least one letter (a-z)
must *must contain at least one letter*

kubectl apply -f - {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"type": "NodePort", "externalTrafficPolicy": "local", "ports": [{"port": 80}]}}
run 1s
    The Service "web" is invalid: spec.externalTrafficPolicy: Unsupported value: "local": supported values: "Cluster", "Local"
must *spec.externalTrafficPolicy: Unsupported value*
