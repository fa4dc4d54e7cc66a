# rule: The leader of etcd hands over without an election time-out, but only to a member that answers. Without a majority, writes time out and watches end.
# source: Ongaro's thesis, section 3.10; etcd etcdctl/ctlv3/command/move_leader_command.go; compared with etcd 3.4.16
# shows: TerminalPrinted LeaderTransferStarted LeaderElected

cluster control_planes=3 workers=1 zones=1 seed=7 app=none
run 5s
    etcd on cp-2 leads term 1 with 2 of 3 votes

etcdctl move-leader 6a334dca0ee7ecec
run 200ms
    etcd on cp-2 begins to hand its leadership over to cp-1
    etcd on cp-1 leads term 2 with 2 of 3 votes
    Leadership transferred from 21b9ef35413b514 to 6a334dca0ee7ecec
must etcd on cp-1 leads term 2 *
must Leadership transferred from 21b9ef35413b514 to 6a334dca0ee7ecec

fault power_off machine=cp-3
shell "etcdctl move-leader 361c924cbd55a81; etcdctl put color red"
run 6s
    etcd on cp-1 begins to hand its leadership over to cp-3
    Error: context deadline exceeded
    OK
must Error: context deadline exceeded
must OK

shell "etcdctl watch color"
fault power_off machine=cp-2
etcdctl put color blue
run 7s
    watch was canceled (etcdserver: no leader)
    Error: watch is canceled by the server
    Error: context deadline exceeded
must watch was canceled (etcdserver: no leader)
must Error: context deadline exceeded
