# rule: CoreDNS answers as its Corefile says, reloads a changed one, and does not start with an unknown directive.
# source: kubernetes.io, "Customizing DNS Service"; coredns.io, the plugin reload
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
kubectl run shell --image=busybox -- sleep 1d
run 10s
    pod/shell created

kubectl exec shell -- nslookup kubernetes.default.svc.cluster.local
run 2s
    Server:		10.96.0.10
    Address:	10.96.0.10:53
    Name:	kubernetes.default.svc.cluster.local
    Address: 10.96.0.1
must *10.96.0.1

shell "kubectl get cm coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes other.local/' | kubectl replace -f -"
run 70s
    configmap/coredns replaced

kubectl exec shell -- nslookup kubernetes.default.svc.cluster.local
run 2s
    Server:		10.96.0.10
    Address:	10.96.0.10:53
    ** server can't find kubernetes.default.svc.cluster.local: NXDOMAIN
    command terminated with exit code 1
must *NXDOMAIN*

shell "kubectl get cm coredns -n kube-system -o yaml | sed s/loadbalance/balance/ | kubectl replace -f -"
run 2s
    configmap/coredns replaced

kubectl delete pods -n kube-system -l k8s-app=kube-dns
run 10s
    pod "coredns-84556499d5-hsrkn" deleted from kube-system namespace
    pod "coredns-84556499d5-zrwgg" deleted from kube-system namespace

kubectl logs -n kube-system deployment/coredns
run 2s
    Found 2 pods, using pod/coredns-84556499d5-psnm9
    /etc/coredns/Corefile:22 - Error during parsing: Unknown directive 'balance'
must */etc/coredns/Corefile:* - Error during parsing: Unknown directive 'balance'

kubectl exec shell -- nslookup example.com
run 15s
    ;; connection timed out; no servers could be reached
    command terminated with exit code 1
must *no servers could be reached*
