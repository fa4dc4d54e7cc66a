# What the lessons were before they were shortened and renamed, so that old links and scores stay valid. Do not update
# "steps" when you edit a lesson: they apply only to learners who began it before the site stored the steps with the progress.
"0.0": {steps: [tour, quiz/scheduler-is-down, quiz/worker-is-lost]}
"0.1": {slug: desired-and-observed, steps: [predict, task, cards, quiz/who-creates, quiz/when-gone]}
"0.2": {slug: map-of-the-machine, merged_into: "0.1", steps: [predict, task, cards, quiz/who-writes-etcd, quiz/who-starts-it]}
"0.3": {slug: a-new-version-and-back, steps: [predict, task, quiz/what-undo-brings-back]}
"0.4": {slug: the-image-that-is-not-there, steps: [predict, task, point-who-downloads, quiz/who-checks]}
"0.5": {slug: the-container-that-keeps-stopping, steps: [predict, task, cards, quiz/where-next]}
"0.6": {slug: survive-release-day, steps: [challenge-survive-release-day]}
"1.0": {steps: [tour, quiz/forbidden]}
"1.1": {slug: the-front-door, steps: [predict, task, point-where-it-is-kept, quiz/known-but-refused, quiz/no-door]}
"1.2": {slug: who-are-you-and-may-you, steps: [task, point-who-creates-the-pods, quiz/which-cure]}
"1.3": {slug: a-namespace-of-your-own, steps: [predict, task, cards, quiz/where-to-look]}
"1.4": {steps: [predict, task, point-never-a-copy, quiz/after-a-long-break]}
"1.5": {steps: [predict, task, cards, quiz/order-of-phases]}
"1.6": {steps: [predict, task, quiz/in-kube-system]}
"1.7": {slug: share-a-cluster, steps: [challenge-share-a-cluster]}
"2.0": {steps: [tour, quiz/four-members]}
"2.1": {slug: what-a-cluster-remembers, steps: [predict, task, quiz/an-hour-away]}
"2.2": {slug: electing-a-leader, steps: [predict, task, cards, quiz/who-wins, quiz/four-members]}
"2.3": {slug: two-of-three-are-gone, steps: [predict, task, quiz/four-members]}
"2.4": {slug: three-copies-are-no-backup, steps: [predict, task, quiz/how-old]}
"2.5": {slug: three-machines-left, steps: [challenge-three-machines-left]}
"3.0": {steps: [tour, quiz/idle-but-reserved]}
"3.1": {slug: one-binding, steps: [predict, task, quiz/who-runs-it, quiz/what-counts]}
"3.2": {slug: the-pod-that-does-not-fit, steps: [predict, task, quiz/idle-and-full]}
"3.3": {slug: keep-out-come-here, steps: [predict, task, point-label-moves, quiz/only-the-selector]}
"3.4": {slug: all-three-in-one-zone, steps: [predict, task, quiz/still-two-zones]}
"3.5": {slug: place-the-pods, steps: [challenge-place-the-pods]}
"4.0": {steps: [tour, quiz/replicaset-deleted]}
"4.1": {slug: many-loops-in-one-process, steps: [predict, task, quiz/one-brain, quiz/missed-event]}
"4.2": {slug: work-that-ends, steps: [predict, task, quiz/finished-deployment]}
"4.3": {slug: one-on-every-machine, steps: [task, point-who-binds, quiz/closed-node]}
"4.4": {slug: pods-with-a-name-of-their-own, steps: [predict, task, point-first-to-be-updated, quiz/primary-fails]}
"4.5": {slug: the-object-that-will-not-go, steps: [predict, task, cards, quiz/force-it]}
"4.6": {steps: [predict, task, quiz/work-it-out]}
"4.7": {steps: [predict, task, quiz/without-the-operator]}
"4.8": {slug: choose-the-controllers, steps: [challenge-choose-the-controllers]}
"5.0": {steps: [tour, quiz/running-not-ready]}
"5.1": {steps: [predict, task, quiz/who-pushes, quiz/not-ready-means]}
"5.2": {steps: [predict, task, point-who-tries-again, quiz/runtime-gone, quiz/needs-docker]}
"5.3": {slug: alive-ready-started, steps: [predict, task, quiz/busy-database]}
"5.4": {slug: killed-for-memory, steps: [predict, task, quiz/who-goes-first]}
"5.5": {slug: settings-and-secrets, steps: [predict, task, quiz/missing-secret]}
"5.6": {slug: the-last-seconds-of-a-pod, steps: [predict, task, quiz/slow-to-end]}
"5.7": {steps: [predict, task, cards, quiz/what-is-on-the-way, quiz/proxy-crash]}
"5.8": {slug: a-name-for-every-service, steps: [predict, task, quiz/which-name]}
"5.9": {steps: [predict, task, quiz/only-on-the-same-node]}
"5.10": {slug: from-the-internet-to-a-pod, steps: [predict, task, point-who-replaces-the-address, quiz/the-controller-stops]}
"5.11": {steps: [predict, task, quiz/deny-all-later]}
"5.12": {slug: ready-for-production, steps: [challenge-ready-for-production]}
"6.0": {steps: [tour, quiz/unknown]}
"6.1": {slug: the-long-wait, steps: [predict, task, cards, quiz/do-pods-move, quiz/why-wait]}
"6.2": {slug: silence-has-three-causes, steps: [predict, task, cards, quiz/before-a-reboot]}
"6.3": {slug: the-disk-that-stayed-behind, steps: [predict, task, point-who-must-confirm, quiz/only-the-cable]}
"6.4": {slug: take-a-worker-away-on-purpose, steps: [predict, task, point-who-says-no, quiz/which-failure]}
"6.5": {slug: a-bad-week-for-workers, steps: [challenge-a-bad-week-for-workers]}
"7.0": {steps: [tour, quiz/standby]}
"7.1": {slug: three-of-everything, steps: [predict, task, cards, quiz/all-use-raft, quiz/lost-api-server]}
"7.2": {slug: the-api-server-that-says-nothing, steps: [predict, task, cards, quiz/the-rack]}
"7.3": {slug: the-leader-that-wakes-up-late, steps: [predict, task, point-who-keeps-leading, quiz/own-program]}
"7.4": {slug: two-buildings-are-not-enough, steps: [predict, task, quiz/third-place]}
"7.5": {slug: how-this-site-runs, steps: [predict, task, quiz/drop-the-column]}
"7.6": {slug: lose-a-zone, steps: [challenge-lose-a-zone]}
"8.0": {steps: [tour, quiz/no-pod]}
"8.1": {steps: [task, quiz/the-cause, quiz/next-policy]}
"8.2": {steps: [task, quiz/the-cause, quiz/what-to-ask]}
"8.3": {steps: [task, quiz/the-cause, quiz/half-the-limit]}
"8.4": {steps: [task, quiz/the-cause, quiz/one-guard]}
"8.5": {steps: [task, quiz/the-cause, quiz/which-rule]}
"8.6": {steps: [task, quiz/the-cause, quiz/next-year]}
"8.7": {steps: [task, quiz/the-cause, quiz/smaller-file]}
"8.8": {steps: [task, quiz/the-cause, quiz/only-one]}
"8.9": {steps: [task, quiz/the-cause, quiz/dns-without-api]}
"8.10": {steps: [task, quiz/the-cause, quiz/label-removed]}
"8.11": {steps: [task, quiz/the-cause, quiz/a-new-default]}
"8.12": {steps: [task, quiz/the-cause, quiz/force-it]}
"8.13": {slug: before-the-next-incident, steps: [challenge-before-the-next-incident]}
"9.0": {steps: [tour, quiz/api-server-crashes]}
"9.1": {slug: one-component-at-a-time, steps: [predict, task, point-who-started-etcd, quiz/which-is-missing]}
"9.2": {steps: [predict, task, cards, quiz/expired-token]}
"9.3": {steps: [predict, task, point-who-kept-the-log, quiz/the-backup]}
"9.4": {steps: [predict, task, quiz/the-leak]}
"9.5": {steps: [predict, task, quiz/two-behind]}
"9.6": {slug: patch-night, steps: [challenge-patch-night]}
