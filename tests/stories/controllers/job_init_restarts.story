# rule: Restarts of init containers count towards the back-off limit of a Job.
# source: kubernetes/pkg/controller/job/job_controller.go (pastBackoffLimitOnFailure)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "setup"}, "spec": {"template": {"metadata": {"labels": {"app": "setup"}}, "spec": {"containers": [{"name": "c", "image": "busybox:1.36", "command": ["sh", "-c", "true"]}], "restartPolicy": "OnFailure", "initContainers": [{"name": "init", "image": "busybox:1.36", "command": ["sh", "-c", "exit 1"]}]}}, "backoffLimit": 2}}
run 60s
    job.batch/setup created

kubectl get jobs
run 1s
    NAME    STATUS   COMPLETIONS   DURATION   AGE
    setup   Failed   0/1           60s        60s
must setup * Failed *
