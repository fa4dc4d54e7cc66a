# rule: Clients that overload an API server wait in their own queues and get 429 after 15 s. Other service accounts are slow, and kubelets, leaders and administrators are served.
# source: kubernetes.io/docs/concepts/cluster-administration/flow-control; apiserver/pkg/server/filters/priority-and-fairness.go
# shows: OverloadBegan RequestsRejected OverloadEnded TerminalPrinted

cluster control_planes=1 workers=4 zones=1 seed=5 rate=0 api_seats=6 api_speed=15
run 40s
kubectl create clusterrolebinding readers --clusterrole=view --group=system:serviceaccounts
run 1s
kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "telemetry"}, "spec": {"selector": {"matchLabels": {"app": "telemetry"}}, "template": {"metadata": {"labels": {"app": "telemetry"}}, "spec": {"terminationGracePeriodSeconds": 1, "containers": [{"name": "agent", "image": "alpine/curl", "command": ["sh", "-c", "T=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token); for i in $(seq 8); do while true; do curl -sk -o /dev/null -w \"%{response_code}\\n\" -H \"Authorization: Bearer $T\" https://kubernetes.default.svc/api/v1/pods; done & done; wait"]}]}}}}
run 90s
must 1 times The API server on cp-1 is overloaded: system:serviceaccount:default:default sent *
must 1 times * with 429: *
must * answers system:serviceaccount:default:default with 429: a request waited 15 s for a seat of workload-low
must not * no longer leads *
must not *Ready=Unknown*
why components/cp-1/api-server
must why *kubectl apply*

shell "kubectl logs -l app=telemetry --tail=100 | sort -u"
run 20s
must 200
must 429

kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels
run 1s
must workload-low, * 6, * false, * false, *

shell "kubectl get --raw /metrics | grep rejected_requests"
run 1s
must 1 times apiserver_flowcontrol_rejected_requests_total*
must *flow_schema="service-accounts",priority_level="workload-low",reason="time-out"*

kubectl get namespace shop -o name --as=system:serviceaccount:shop:default
run 15s
must namespace/shop
must not * with 429: *

kubectl delete daemonset telemetry
run 60s
must daemonset.apps "telemetry" deleted* within 1s
must The API server on cp-1 is no longer overloaded*
