# rule: A Job that somebody created from a CronJob by hand does not count for the policy Forbid.
# source: kubernetes/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob: only status.active counts)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "report"}, "spec": {"schedule": "*/1 * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "report", "image": "nginx"}]}}}}}}
run 1s
kubectl create job by-hand --from=cronjob/report
run 10s
    Job default/by-hand has 0 of 1 active pod: its controller creates 1

kubectl get events
run 1s
must *Saw a job that the controller did not create or forgot: by-hand*

run 2m
    CronJob default/report is due: its controller creates report-29453761
    Job default/report-29453761 has 0 of 1 active pod: its controller creates 1
must 1 times CronJob default/report is due: its controller creates *
