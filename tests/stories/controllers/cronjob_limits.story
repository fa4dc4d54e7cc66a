# rule: A CronJob with the policy Replace deletes the Job that is still active, and keeps only as many finished Jobs as its history limit.
# source: kubernetes/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob, cleanupFinishedJobs)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "slow"}, "spec": {"schedule": "*/1 * * * *", "concurrencyPolicy": "Replace", "jobTemplate": {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "sleep 600"]}]}}}}}}
kubectl apply -f - {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "quick"}, "spec": {"schedule": "*/1 * * * *", "successfulJobsHistoryLimit": 1, "jobTemplate": {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "busybox", "command": ["sh", "-c", "true"]}]}}}}}}
run 150s
    CronJob default/slow is due: its controller creates slow-29453761
    CronJob default/quick is due: its controller creates quick-29453761
    Job default/slow-29453761 has 0 of 1 active pod: its controller creates 1
    Job default/quick-29453761 has 0 of 1 active pod: its controller creates 1
    Job default/quick-29453761 counts 1 finished pod
    CronJob default/slow replaces 1 active Job
    CronJob default/quick is due: its controller creates quick-29453762
    CronJob default/slow is due: its controller creates slow-29453762
    Job default/quick-29453762 has 0 of 1 active pod: its controller creates 1
    Job default/slow-29453761 is gone: its controller releases 1 pod
    The owner of Pod default/slow-29453761-9mcml is gone, so the garbage collector deletes it
    Job default/slow-29453762 has 0 of 1 active pod: its controller creates 1
    Job default/quick-29453762 counts 1 finished pod
    CronJob default/quick keeps 1 complete Job, so quick-29453761 is deleted
    The owner of Pod default/quick-29453761-m5d9r is gone, so the garbage collector deletes it
must 1 times CronJob default/slow replaces 1 active Job
must 2 times CronJob default/slow is due: *
must 1 times CronJob default/quick keeps 1 complete Job, so quick-* is deleted
