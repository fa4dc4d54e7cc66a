# rule: With ndots:5, a name outside the cluster is first tried with all search domains. DNS servers that are asked too much need more memory than they may have.
# source: resolv.conf(5) (search, ndots); kubernetes.io/docs/concepts/services-networking/dns-pod-service (dnsConfig)
# shows: ContainerStopped

cluster control_planes=1 workers=2 zones=1 seed=77 app=shop rate=10 system_pods=dns
run 20s
kubectl scale deployment coredns -n kube-system --replicas=1
run 1s
    Container coredns of pod kube-system/coredns-84556499d5-zrwgg on cp-1 ended with code 0: its pod was deleted

kubectl set resources deployment coredns -n kube-system --limits=memory=100Mi
kubectl set env deployment/api -n shop LOOKS_UP=pay.example.com
run 40s
    Container coredns of pod kube-system/coredns-84556499d5-hsrkn on cp-1 ended with code 0: its pod was deleted
    Container api of pod shop/api-8685bf58ff-xfrl7 on worker-1 ended with code 0: its pod was deleted
    Container api of pod shop/api-8685bf58ff-v6kp5 on worker-2 ended with code 0: its pod was deleted
    Container api of pod shop/api-8685bf58ff-sj996 on worker-1 ended with code 0: its pod was deleted
    Container coredns of pod kube-system/coredns-6545d8cf6-266hr on worker-1 ended with code 137: the kernel killed it, because it used more memory than its limit
    Container coredns of pod kube-system/coredns-6545d8cf6-266hr on worker-1 ended with code 137: the kernel killed it, because it used more memory than its limit
must Container coredns of pod * ended with code 137: the kernel killed it, because it used more memory than its limit

kubectl patch deployment api -n shop -p '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"ndots","value":"2"}]}}}}}'
run 90s
    Container coredns of pod kube-system/coredns-6545d8cf6-266hr on worker-1 ended with code 137: the kernel killed it, because it used more memory than its limit
    Container api of pod shop/api-5f8658b679-hh9j2 on worker-1 ended with code 0: its pod was deleted
    Container api of pod shop/api-5f8658b679-sn8pv on worker-2 ended with code 0: its pod was deleted
    Container api of pod shop/api-5f8658b679-pft2b on worker-1 ended with code 0: its pod was deleted

kubectl top pods -n kube-system
run 20s
must not Container coredns * ended with code 137*
must not Request * failed *
