title: Run a report every night
minutes: 7
exams:
  CKAD:
    domain: Application Design and Build
    objective: Choose and use the right workload resource (Deployment, DaemonSet, CronJob, etc.)
lessons: ["4.2"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  hour: ["2", "4", "5"]
  minute: ["15", "40"]
  seconds: ["120", "300"]
setup:
  - kubectl create namespace <ns>
goal: |
  In the namespace `<ns>`, create a workload `report` that runs `echo report sent` in the image `busybox` every day at
  0<hour>:<minute>.

  - No run starts while the one before is still active.
  - A run is stopped after <seconds> s, including all its retries.

  Then start one run by hand, with the name `report-now`.
done: The report is scheduled.
checks:
  - say: It runs every day at 0<hour>:<minute>.
    probe: kubectl get cronjob report -n <ns> -o jsonpath='{.spec.schedule} {.spec.suspend}' | grep -E '^<minute> +0?<hour>( +[*?]){3} false'
  - say: No run starts while another is active.
    probe: kubectl get cronjob report -n <ns> -o jsonpath='{.spec.concurrencyPolicy}'
    prints: Forbid
  - say: A run is stopped after <seconds> s.
    probe: kubectl get cronjob report -n <ns> -o jsonpath='{.spec.jobTemplate.spec.activeDeadlineSeconds}'
    prints: <seconds>
  - say: The run report-now has succeeded, and printed its line.
    probe: kubectl wait --for=condition=Complete job/report-now -n <ns> --timeout=10s && kubectl logs job/report-now -n <ns>
    prints: "*report sent"
  - say: A scheduled run would print it, too.
    probe: |
      kubectl create job <unique> -n <ns> --from=cronjob/report &&
      kubectl wait --for=condition=Complete job/<unique> -n <ns> --timeout=20s && kubectl logs job/<unique> -n <ns>
    prints: "*report sent"
  - harm: it does not use the image busybox
    probe: kubectl get cronjob report -n <ns> -o jsonpath='{..containers[*].image}'
    prints: "*busybox*"
hints:
  - >-
    Begin with `kubectl create cronjob`. A schedule starts with the minute. `kubectl create job --from` starts a run
    by hand.
  - >-
    See `kubectl explain cronjob.spec` and `kubectl explain cronjob.spec.jobTemplate.spec`. Each has one of the fields
    that you need.
solution:
  - kubectl create cronjob report -n <ns> --image=busybox --schedule='<minute> <hour> * * *' -- echo report sent
  - kubectl patch cronjob report -n <ns> -p '{"spec":{"concurrencyPolicy":"Forbid","jobTemplate":{"spec":{"activeDeadlineSeconds":<seconds>}}}}'
  - kubectl create job report-now -n <ns> --from=cronjob/report
another:
  - kubectl -n <ns> create cj report --image=busybox --schedule='<minute> 0<hour> * * *' -- /bin/sh -c 'echo "report sent"'
  - kubectl -n <ns> patch cj report --type=merge -p '{"spec":{"concurrencyPolicy":"Forbid","jobTemplate":{"spec":{"activeDeadlineSeconds":<seconds>}}}}'
  - kubectl -n <ns> create job report-now --from=cj/report
wrong:
  - kubectl create cronjob report -n <ns> --image=busybox --schedule='<minute> <hour> * * *' -- echo report sent
  - kubectl patch cronjob report -n <ns> -p '{"spec":{"concurrencyPolicy":"Forbid","startingDeadlineSeconds":<seconds>}}'
  - kubectl create job report-now -n <ns> --from=cronjob/report
explanation: >-
  There are three deadlines. `startingDeadlineSeconds` of the CronJob limits how late a run may begin.
  `activeDeadlineSeconds` of the Job limits the whole run, and that of the pod limits one attempt. Without
  `timeZone`, the schedule follows the time zone of the controller manager.
