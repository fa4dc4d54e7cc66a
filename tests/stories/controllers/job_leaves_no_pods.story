# rule: The pods of a deleted Job lose their finalizer, even if it had a selector of its own, or a new Job has its name.
# source: kubernetes/pkg/controller/job/job_controller.go (syncOrphanPod)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl apply -f - {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "own"}, "spec": {"template": {"metadata": {"labels": {"app": "own"}}, "spec": {"containers": [{"name": "c", "image": "busybox:1.36", "command": ["sh", "-c", "sleep 1000"]}], "restartPolicy": "Never"}}, "manualSelector": true, "selector": {"matchLabels": {"app": "own"}}}}
run 10s
    job.batch/own created

kubectl delete job own
run 40s
    job.batch "own" deleted from default namespace

kubectl get pods
run 1s
    No resources found in default namespace.
must No resources found*

kubectl create job again --image=busybox:1.36 -- sleep 1000
run 10s
    job.batch/again created

fault switch_off_controller controller=job
run 30s
kubectl delete job again
run 1s
    job.batch "again" deleted from default namespace

kubectl create job again --image=busybox:1.36 -- sleep 1000
run 1s
    job.batch/again created

heal switch_off_controller controller=job
run 60s
kubectl get pods
run 1s
    NAME          READY   STATUS    RESTARTS   AGE
    again-zgcdd   1/1     Running   0          43s
must 1 times again-*
