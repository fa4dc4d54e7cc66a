# rule: Clients that overload an API server wait in their own queues and get 429 after 15 s. Other service accounts are slow, and kubelets, leaders and administrators are served.
# source: kubernetes.io/docs/concepts/cluster-administration/flow-control; apiserver/pkg/server/filters/priority-and-fairness.go
# shows: OverloadBegan RequestsRejected OverloadEnded TerminalPrinted

cluster control_planes=1 workers=4 zones=1 seed=5 rate=0 api_seats=6 api_speed=15
run 30s
must not * overloaded*

kubectl create clusterrolebinding readers --clusterrole=view --group=system:serviceaccounts
run 1s
    clusterrolebinding.rbac.authorization.k8s.io/readers created

kubectl apply -f - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "telemetry"}, "spec": {"selector": {"matchLabels": {"app": "telemetry"}}, "template": {"metadata": {"labels": {"app": "telemetry"}}, "spec": {"terminationGracePeriodSeconds": 1, "containers": [{"name": "agent", "image": "alpine/curl", "command": ["sh", "-c", "T=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token); for i in $(seq 8); do while true; do curl -sk -o /dev/null -w \"%{response_code}\\n\" -H \"Authorization: Bearer $T\" https://kubernetes.default.svc/api/v1/pods; done & done; wait"]}]}}}}
run 60s
    daemonset.apps/telemetry created
    The API server on cp-1 is overloaded: system:serviceaccount:default:default sent 32 of the 32 requests in progress
    The API server on cp-1 answers system:serviceaccount:default:default with 429: a request waited 15 s for a seat of workload-low
must 1 times The API server on cp-1 is overloaded: system:serviceaccount:default:default sent *
must 1 times * with 429: *
must * answers system:serviceaccount:default:default with 429: a request waited 15 s for a seat of workload-low
must not * no longer leads *
must not *Ready=Unknown*

why components/cp-1/api-server
    46.8 s The API server on cp-1 answers system:serviceaccount:default:default with 429: a request waited 15 s for a seat of workload-low
    33.8 s The API server on cp-1 is overloaded: system:serviceaccount:default:default sent 32 of the 32 requests in progress
    31.8 s The runtime of worker-1 started container agent of pod default/telemetry-f9s7c
    beside: 31.0 s The scheduler bound default/telemetry-f9s7c to worker-1
    beside: 31.3 s The runtime of worker-1 made the sandbox of pod default/telemetry-f9s7c, with the address 10.244.1.4
    31.6 s worker-1 pulled the image alpine/curl in 0.3 s
    31.0 s The scheduler bound default/telemetry-f9s7c to worker-1
    31.0 s The DaemonSet controller created default/telemetry-f9s7c
    31.0 s kubectl created DaemonSet default/telemetry
    31.0 s You applied DaemonSet telemetry
must why * You applied DaemonSet telemetry

shell "kubectl logs -l app=telemetry --tail=100 | sort -u"
run 20s
    200
    429
must 200
must 429

kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels
run 1s
    PriorityLevelName, ActiveQueues, IsIdle, IsQuiescing, WaitingRequests, ExecutingRequests, DispatchedRequests, RejectedRequests, TimedoutRequests, CancelledRequests
    catch-all,         0,            true,   false,       0,               0,                 0,                  0,                0,                0
    exempt,            0,            true,   false,       0,               0,                 0,                  0,                0,                0
    global-default,    0,            false,  false,       0,               1,                 32,                 0,                0,                0
    leader-election,   0,            true,   false,       0,               0,                 110,                0,                0,                0
    node-high,         0,            true,   false,       0,               0,                 72,                 0,                0,                0
    system,            0,            true,   false,       0,               0,                 99,                 0,                0,                0
    workload-high,     0,            true,   false,       0,               0,                 204,                0,                0,                0
    workload-low,      6,            false,  false,       26,              5,                 45,                 101,              101,              0
must workload-low, * 6, * false, * false, *

shell "kubectl get --raw /metrics | grep rejected_requests"
run 1s
    # HELP apiserver_flowcontrol_rejected_requests_total [BETA] Number of requests rejected by API Priority and Fairness subsystem
    # TYPE apiserver_flowcontrol_rejected_requests_total counter
    apiserver_flowcontrol_rejected_requests_total{flow_schema="service-accounts",priority_level="workload-low",reason="time-out"} 101
must 1 times apiserver_flowcontrol_rejected_requests_total*
must *flow_schema="service-accounts",priority_level="workload-low",reason="time-out"*

kubectl get namespace shop -o name --as=system:serviceaccount:shop:default
run 15s
    namespace/shop
must namespace/shop
must not * with 429: *

kubectl delete daemonset telemetry
run 60s
    daemonset.apps "telemetry" deleted from default namespace
    The API server on cp-1 is no longer overloaded; rejected requests: 139
must daemonset.apps "telemetry" deleted* within 1s
must The API server on cp-1 is no longer overloaded*
