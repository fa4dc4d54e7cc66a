# rule: A wrong clock gives wrong timestamps, but ends no Lease. For a machine whose clock is far behind, certificates are not yet valid: its kubelet cannot connect again, and its API server refuses its clients.
# source: client-go/tools/leaderelection/leaderelection.go; kubernetes/pkg/controller/nodelifecycle (tryUpdateNodeHealth); Go crypto/x509/verify.go
# shows: MachineImpaired MachineRepaired NodeSilent NodeHeardAgain LeadershipLost

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
fault clock_ahead machine=cp-1
    The clock of cp-1 jumped ten minutes ahead

run 60s
must not *Unknown*

heal clock_ahead machine=cp-1
    The clock of cp-1 is no longer ahead

fault clock_ahead machine=worker-1
    The clock of worker-1 jumped ten minutes ahead

kubectl run tea --image=nginx
run 10s
kubectl exec tea -- date
run 1s
must *00:11:*

kubectl get events --field-selector reason=Started
run 1s
must <invalid> *Started*

heal clock_ahead machine=worker-1
    The clock of worker-1 is no longer ahead

fault clock_behind machine=worker-1
    The clock of worker-1 jumped back by a day

run 60s
must not *Unknown*

fault crash_process machine=cp-1 process=api-server
run 90s
    worker-1 has been silent for 50 s: the node controller no longer knows whether it runs
must *worker-1*Unknown*

why node/worker-1
    185.1 s Node worker-1 became Ready=Unknown
    185.1 s 50 s of grace ended with no news of worker-1
    beside: 132.6 s The kubelet of worker-1 renewed its lease
    82.0 s The clock of worker-1 jumped back by a day
    82.0 s You set the clock of worker-1 back
must why * You set the clock of worker-1 back

heal clock_behind machine=worker-1
    The clock of worker-1 is no longer behind

run 60s
    worker-1 is heard again and says that it is ready
must *worker-1*Ready*True*

fault clock_behind machine=cp-1
    The clock of cp-1 jumped back by a day

kubectl get nodes
run 1s
must *You must be logged in to the server*
