name: job-complete
steps:
- make: {Job: work, run: sleep 2; exit 0, spec: {completions: 3, parallelism: 2}}
- k: wait job/work --for=condition=Complete --timeout=90s
- look: jobs pods events
- k: get jobs,pods
- k: describe job work
---
name: job-backoff
lasts: 60
steps:
- make: {Job: work, run: exit 1, spec: {backoffLimit: 2}}
- {until: "jobs status.conditions[Failed].status=True 1", takes: [30, 90]}
- gaps: pods
- look: jobs events
- k: get jobs,pods
---
name: job-indexed
steps:
- make: {Job: work, run: exit 0, spec: {completions: 3, parallelism: 3, completionMode: Indexed}}
- until: jobs status.conditions[Complete].status=True 1
- look: jobs pods
- k: describe job work
---
name: job-failure-policy
steps:
- make:
    Job: work
    run: exit 42
    spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}}
- until: jobs status.conditions[Failed].status=True 1
- look: jobs events
- k: get jobs
---
name: job-pod-deleted
lasts: 40
steps:
- make: {Job: work, container: {lifecycle: {preStop: {sleep: {seconds: 6}}}}}
- until: jobs status.ready=1 1
- k: delete pod $(name pods) --wait=false
- until: jobs status.failed=1 1
- {until: jobs status.failed=1 status.ready=1 1, takes: [9, 40]}
- look: jobs
---
name: job-policy-counts-deletion
lasts: 40
steps:
- make:
    Job: work
    run: sleep 600
    pod: {terminationGracePeriodSeconds: 1}
    spec: {backoffLimit: 0, podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}
- until: jobs status.ready=1 1
- k: delete pod $(name pods)
- until: jobs status.conditions[Failed].status=True 1
- look: jobs
---
name: job-releases-pod
steps:
- make: {Job: work}
- until: jobs status.ready=1 1
- k: label pod $(name pods) batch.kubernetes.io/controller-uid- controller-uid-
- {until: pods 2, seconds: 20}
- k: delete job work
- sleep: 4
- {look: pods, only: "of them|owner|finalizers"}
---
name: cronjob-runs
lasts: 140
steps:
- make: {CronJob: tick, run: exit 0, spec: {schedule: "* * * * *", successfulJobsHistoryLimit: 1}}
- {until: "jobs status.conditions[Complete].status=True 1", seconds: 90}
- look: cronjobs jobs
- {until: events reason=SuccessfulDelete 1, seconds: 90}
- {look: events, only: ^CronJob}
- k: get cronjob
- k: describe cronjob tick
---
name: cronjob-by-hand
steps:
- make: {CronJob: tick, run: exit 0, spec: {schedule: "0 3 29 2 *", suspend: true, timeZone: Europe/Paris}}
- k: create job now --from=cronjob/tick
- until: jobs status.conditions[Complete].status=True 1
- look: cronjobs jobs
- k: get cronjob -o wide
- k: delete cronjob tick
- until: pods 0
---
name: job-suspend
steps:
- make: {Job: work, run: sleep 300; exit 0, spec: {suspend: true}}
- look: jobs
- k: get jobs
- k: patch job work -p '{"spec":{"suspend":false}}'
- until: jobs status.ready=1 1
- look: jobs
- {look: events, only: ^Job}
---
name: job-deadline
lasts: 60
steps:
- make: {Job: work, run: sleep 300; exit 0, pod: {terminationGracePeriodSeconds: 1}, spec: {activeDeadlineSeconds: 8}}
- {until: "jobs status.conditions[Failed].status=True 1", takes: [7, 20]}
- look: jobs pods
- {look: events, only: ^Job}
---
name: job-time-to-live
steps:
- make: {Job: work, run: exit 0, spec: {ttlSecondsAfterFinished: 8}}
- until: jobs status.conditions[Complete].status=True 1
- mark: now
- {until: jobs 0, takes: [5, 14]}
- until: pods 0
---
name: job-work-queue
steps:
- make: {Job: work, run: sleep 3; exit 0, spec: {parallelism: 3}}
- until: jobs status.conditions[Complete].status=True 1
- look: jobs
- k: get jobs
- k: patch job work -p '{"spec":{"completions":5}}'
---
name: job-limit-per-index
lasts: 50
steps:
- make:
    Job: work
    run: exit $JOB_COMPLETION_INDEX
    spec: {completions: 3, parallelism: 3, completionMode: Indexed, backoffLimitPerIndex: 0}
- until: jobs status.conditions[Failed].status=True 1
- look: jobs
- {look: pods, only: annotations|phase}
---
name: job-parallelism-changes
steps:
- make: {Job: work, run: sleep 300; exit 0, pod: {terminationGracePeriodSeconds: 1}, spec: {completions: 5, parallelism: 3}}
- until: jobs status.ready=3 1
- k: patch job work -p '{"spec":{"parallelism":1}}'
- until: pods 1
- look: jobs
- {look: events, only: ^Job}
---
name: cronjob-validation
steps:
- k: create cronjob bad --image=busybox:1.36 --schedule='61 * * * *'
- k: create cronjob short --image=busybox:1.36 --schedule='* * *'
- make: {CronJob: zoned, run: exit 0, spec: {schedule: "0 3 * * *", timeZone: Mars/Olympus}}
- make: {CronJob: nightly, run: exit 0, spec: {schedule: "@yearly", timeZone: Europe/Berlin, suspend: true}}
- look: cronjobs
- k: get cronjobs
