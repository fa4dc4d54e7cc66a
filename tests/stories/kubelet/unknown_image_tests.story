# rule: The test pod of a chart fails if it searches the response of an image that the simulation does not know. That response says that it is pretended.
# source: helm.sh/docs/topics/chart_tests
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl apply -f - [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kettle", "labels": {"app": "kettle"}}, "spec": {"containers": [{"name": "c", "image": "ghcr.io/teahouse/kettle:1.2", "command": ["./kettle", "--port=9898"], "ports": [{"name": "http", "containerPort": 9898}], "readinessProbe": {"exec": {"command": ["kettlectl", "check"]}}}]}}, {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kettle"}, "spec": {"selector": {"app": "kettle"}, "ports": [{"port": 80, "targetPort": "http"}]}}]
run 20s
    pod/kettle created
    service/kettle created

kubectl apply -f - [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "test-info", "labels": {"app": "test-info"}}, "spec": {"containers": [{"name": "c", "image": "curlimages/curl:8.1.0", "command": ["sh", "-c", "curl -s kettle/info | tee /tmp/info; grep version /tmp/info"]}], "restartPolicy": "Never"}}, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "test-tool", "labels": {"app": "test-tool"}}, "spec": {"containers": [{"name": "c", "image": "teahouse/tools", "command": ["sh", "-c", "CUP=$(curl -s kettle/cup | jq -r .cup) && taste $CUP"]}], "restartPolicy": "Never"}}]
run 20s
    pod/test-info created
    pod/test-tool created

kubectl get pods
run 1s
    NAME        READY   STATUS      RESTARTS   AGE
    kettle      1/1     Running     0          40s
    test-info   0/1     Error       0          20s
    test-tool   0/1     Completed   0          20s
must kettle *1/1*Running*
must test-info *Error*
must test-tool *Completed*

kubectl logs test-info
run 1s
    [simulated] The image teahouse/kettle is not known here. This line stands for its response.
must *The image teahouse/kettle is not known here*
