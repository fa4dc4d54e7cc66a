# rule: When etcd's database reaches its quota, etcd raises an alarm. From then on it refuses every write except deletions. Compaction frees pages inside the file, and only defragmentation shrinks it. Disarming the alarm alone does not help.
# source: etcd.io/docs/v3.6/op-guide/maintenance (space quota, defragmentation); etcd server/storage/quota.go, server/etcdserver/apply/capped.go
# shows: TerminalPrinted AlarmRaised AlarmDisarmed DatabaseDefragmented

cluster control_planes=3 workers=1 zones=1 seed=31 app=none etcd_quota=1
run 10s
shell "seq 1 17500 > log; for n in 1 2 3 4 5 6 7 8; do kubectl create configmap build-$n --from-file=log; done"
run 5s
    The database of etcd on cp-2 has reached its limit of 1.0 MB: etcd raised the alarm NOSPACE, and now allows only reading and deleting
    The database of etcd on cp-3 has reached its limit of 1.0 MB: etcd raised the alarm NOSPACE, and now allows only reading and deleting
    The database of etcd on cp-1 has reached its limit of 1.0 MB: etcd raised the alarm NOSPACE, and now allows only reading and deleting
    configmap/build-1 created
    configmap/build-2 created
    configmap/build-3 created
    configmap/build-4 created
    configmap/build-5 created
    error: failed to create configmap: etcdserver: mvcc: database space exceeded
    error: failed to create configmap: etcdserver: mvcc: database space exceeded
    error: failed to create configmap: etcdserver: mvcc: database space exceeded
must The database of etcd on * has reached its limit of 1.0 MB*
must *configmap/build-5 created*
must *etcdserver: mvcc: database space exceeded*

etcdctl alarm list
run 1s
    memberID:151889780371862804 alarm:NOSPACE
    memberID:243697014730480257 alarm:NOSPACE
    memberID:7652545722061417708 alarm:NOSPACE
must memberID:* alarm:NOSPACE

kubectl create configmap small --from-literal=a=b
run 1s
    error: failed to create configmap: etcdserver: mvcc: database space exceeded
must error: failed to create configmap: etcdserver: mvcc: database space exceeded

etcdctl alarm disarm
run 1s
    The alarm NOSPACE was disarmed: etcd accepts writes again
    memberID:151889780371862804 alarm:NOSPACE
    memberID:243697014730480257 alarm:NOSPACE
    memberID:7652545722061417708 alarm:NOSPACE

shell "kubectl create configmap build-8 --from-file=log"
run 1s
    The database of etcd on cp-3 has reached its limit of 1.0 MB: etcd raised the alarm NOSPACE, and now allows only reading and deleting
    error: failed to create configmap: etcdserver: mvcc: database space exceeded
must The database of etcd on * has reached its limit of 1.0 MB*

kubectl delete configmaps build-1 build-2 build-3 build-4 build-5
run 1s
    configmap "build-1" deleted from default namespace
    configmap "build-2" deleted from default namespace
    configmap "build-3" deleted from default namespace
    configmap "build-4" deleted from default namespace
    configmap "build-5" deleted from default namespace
must configmap "build-5" deleted from default namespace

etcdctl endpoint status -w fields --endpoints=cp-1:2379
run 1s
    "ClusterID" : 9730972677539772985
    "MemberID" : 7652545722061417708
    "Revision" : 68
    "RaftTerm" : 1
    "Version" : "3.6.5"
    "StorageVersion" : "3.6.0"
    "DBSize" : 1014555
    "DBSizeInUse" : 1014555
    "DBSizeQuota" : 1048576
    "Leader" : 151889780371862804
    "IsLearner" : false
    "RaftIndex" : 137
    "RaftAppliedIndex" : 137
    "Errors" : [memberID:243697014730480257 alarm:NOSPACE]
    "Endpoint" : "cp-1:2379"
must "DBSizeQuota" : 1048576

etcdctl compact $(etcdctl endpoint status --endpoints=cp-1:2379 -w json | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*')
run 1s
    compacted revision 68
must compacted revision *

etcdctl endpoint status
run 1s
    cp-1:2379, 6a334dca0ee7ecec, 3.6.5, 3.6.0, 1.0 MB, 365 kB, 64%, 1.0 MB, false, false, 1, 188, 188, memberID:243697014730480257 alarm:NOSPACE, , false
    cp-2:2379, 21b9ef35413b514, 3.6.5, 3.6.0, 1.0 MB, 365 kB, 64%, 1.0 MB, true, false, 1, 188, 188, memberID:243697014730480257 alarm:NOSPACE, , false
    cp-3:2379, 361c924cbd55a81, 3.6.5, 3.6.0, 1.0 MB, 365 kB, 64%, 1.0 MB, false, false, 1, 188, 188, memberID:243697014730480257 alarm:NOSPACE, , false

etcdctl defrag
run 1s
    etcd on cp-1 defragmented its database: the file had 1.0 MB and now has 365 kB
    etcd on cp-2 defragmented its database: the file had 1.0 MB and now has 365 kB
    etcd on cp-3 defragmented its database: the file had 1.0 MB and now has 365 kB
    Finished defragmenting etcd member[cp-1:2379]. took 3.983ms
    Finished defragmenting etcd member[cp-2:2379]. took 3.983ms
    Finished defragmenting etcd member[cp-3:2379]. took 3.983ms
must Finished defragmenting etcd member?cp-1:2379?. took *
must Finished defragmenting etcd member?cp-3:2379?. took *

etcdctl alarm disarm
run 1s
    The alarm NOSPACE was disarmed: etcd accepts writes again
    memberID:243697014730480257 alarm:NOSPACE

shell "kubectl create configmap build-8 --from-file=log"
run 1s
    configmap/build-8 created
must configmap/build-8 created

fault isolate machine=cp-1
run 1s
etcdctl defrag --endpoints=cp-1:2379,cp-2:2379
run 6s
    etcd on cp-2 defragmented its database: the file had 489 kB and now has 489 kB
    {"level":"warn","ts":"2026-01-01T00:00:32.005161Z","msg":"retrying of unary invoker failed","target":"cp-1:2379","error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \"transport: Error while dialing: dial tcp cp-1:2379: connect: no route to host\""}
    Failed to defragment etcd member[cp-1:2379]. took 5s. (context deadline exceeded)
    Finished defragmenting etcd member[cp-2:2379]. took 5.161ms
must Failed to defragment etcd member?cp-1:2379?. took 5s. (context deadline exceeded)
must Finished defragmenting etcd member?cp-2:2379?. took *
