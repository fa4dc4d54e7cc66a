# rule: A container that has used up its CPU limit stands still until the next period of 100 ms. Its requests take longer, and it is not killed.
# source: kernel, Documentation/scheduler/sched-bwc.rst; pkg/kubelet/cm/helpers_linux.go (MilliCPUToQuota)
# shows: ContainerThrottled

cluster control_planes=1 workers=2 zones=1 seed=83 app=shop
run 20s
kubectl patch deployment api -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3}},"template":{"spec":{"containers":[{"name":"api","resources":{"requests":{"cpu":"100m"},"limits":{"cpu":"200m"}},"env":[{"name":"CPU_MS","value":"60"}]}]}}}}'
run 30s
    Container api of pod shop/api-54f68fbbb-lvqfq used up its 20 ms of CPU time and had to wait for the next period
    Container api of pod shop/api-54f68fbbb-hlws4 used up its 20 ms of CPU time and had to wait for the next period
    Container api of pod shop/api-54f68fbbb-tkc66 used up its 20 ms of CPU time and had to wait for the next period
must Container api of pod shop/api-* used up its 20 ms of CPU time and had to wait for the next period
must not Container api of pod * ended with code 137*

kubectl patch pod {pod:api} -n shop --subresource resize -p '{"spec":{"containers":[{"name":"api","resources":{"limits":{"cpu":"150m"}}}]}}'
run 10s
    Container api of pod shop/api-54f68fbbb-hlws4 used up its 15 ms of CPU time and had to wait for the next period
must 1 times Container api of pod shop/api-* used up its 15 ms of CPU time and had to wait for the next period
