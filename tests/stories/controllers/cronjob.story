# rule: A CronJob creates a Job at each scheduled time. With the policy Forbid, it creates none while the previous one is still running.
# source: kubernetes/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl apply -f - {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "report"}, "spec": {"schedule": "*/1 * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "report", "image": "nginx"}]}}}}}}
run 40s
must not CronJob * is due: *

run 2m
    CronJob default/report is due: its controller creates report-29453761
    Job default/report-29453761 has 0 of 1 active pod: its controller creates 1
must 1 times CronJob default/report is due: its controller creates report-29453761

kubectl delete job report-29453761
run 5s
    CronJob default/report is due: its controller creates report-29453762
    Job default/report-29453761 is gone: its controller releases 1 pod
    The owner of Pod default/report-29453761-ng7wj is gone, so the garbage collector deletes it
    Job default/report-29453762 has 0 of 1 active pod: its controller creates 1
must 1 times CronJob default/report is due: its controller creates report-29453762

why job/report-29453762
    170.0 s The CronJob controller created Job default/report-29453762
    10.0 s kubectl created CronJob default/report
    10.0 s You applied CronJob report
must why * The CronJob controller created Job default/report-29453762
must why * You applied CronJob report
