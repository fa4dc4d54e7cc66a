title: Nothing can be created
minutes: 10
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["2.1", "8.7"]
cluster: {workers: 1, etcd_quota: 1}
values:
  app: [ledger, mailer, search]
setup:
  - kubectl create deployment <app> --image=nginx
  - run 5s
  - seq 1 17500 > /tmp/log; for n in 1 2 3 4 5 6 7 8; do kubectl create configmap build-$n --from-file=/tmp/log; done
  - run 5s
  - rm /tmp/log; kubectl delete configmap build-1 build-2 build-3 build-4 build-5 build-6 --ignore-not-found
goal: >-
  `kubectl get` works, but `kubectl create` fails. Make the cluster accept new objects again, including a ConfigMap of
  100 kB, and keep those that it has.
done: The cluster accepts writes again.
checks:
  - say: A ConfigMap of 100 kB can be created.
    probe: seq 1 18000 > /run/check/data && kubectl create configmap <unique> --from-file=/run/check/data
  - say: A new Deployment gets a running pod.
    probe: kubectl create deployment <unique> --image=nginx && kubectl rollout status deployment/<unique> --timeout=80s
  - harm: some of its objects are lost
    keeps: [deployments/default/<app>, configmaps/default/*]
hints:
  - Create a ConfigMap, and read the error. Then run `etcdctl endpoint status -w table` and `etcdctl alarm list`.
  - >-
    Deleted objects stay in etcd's history. Compact it up to the current revision, defragment the file, and then
    disarm the alarm.
wrong: [etcdctl alarm disarm]
causes:
  - say: Old revisions had filled etcd's database up to its quota.
    solution:
      - |
        ssh cp-1 '
        cd /etc/kubernetes/pki/etcd
        export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
        etcdctl alarm list
        etcdctl compact $(etcdctl endpoint status -w fields | grep Revision | cut -d: -f2)
        etcdctl defrag
        etcdctl alarm disarm'
explanation: >-
  At its quota, etcd raises the alarm NOSPACE and allows only reads and deletions. Compaction frees space inside the
  file, and defragmentation shrinks the file. The quota of this cluster is 1 MiB; the default is 2 GiB.
