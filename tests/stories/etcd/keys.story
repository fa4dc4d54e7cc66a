# rule: etcdctl writes, deletes and watches keys. An object that is deleted in etcd is gone without a grace period, and the watchers of the API server see that.
# source: etcd etcdctl/ctlv3/command (put_command.go, del_command.go, watch_command.go); compared with etcdctl 3.4.16
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl run web --image=nginx
run 5s
    pod/web created

shell "etcdctl put color red; etcdctl put color blue --prev-kv; etcdctl del col --prefix; kubectl get pods"
run 1s
    OK
    OK
    color
    red
    1
    NAME   READY   STATUS    RESTARTS   AGE
    web    1/1     Running   0          5s
must web *Running*

shell "timeout 1 etcdctl watch color --rev=1"
run 2s
    PUT
    color
    red
    PUT
    color
    blue
    DELETE
    color
must DELETE

etcdctl put /registry/pods/default/web garbage
    Error: [simulated] etcdctl put cannot write under /registry/ in this cluster. Real etcd accepts any value there. If the API server cannot decode it, lists with that object fail until the key is deleted with etcdctl.

run 1s
must Error: ?simulated? etcdctl put cannot write under /registry/*

etcdctl del /registry/pods/default/web
run 5s
    1
must etcdctl deleted pod default/web in etcd*
must Container web of pod default/web * ended *

shell "etcdctl compact 30; etcdctl watch color --rev=1"
run 1s
    compacted revision 30
    watch was canceled (etcdserver: mvcc: required revision has been compacted)
    Error: watch is canceled by the server
must watch was canceled (etcdserver: mvcc: required revision has been compacted)
