# rule: A Service sends requests to its targetPort, and a probe asks its own port. Where no program listens there, both are refused.
# source: kubernetes.io/docs/tasks/debug/debug-application/debug-service (is the Service defined correctly?)
# shows: ReadinessChanged

cluster control_planes=1 workers=2 zones=1 seed=76 app=shop rate=1
run 30s
    Container db of pod shop/db-7c74f4ff66-szzfv on worker-2 answers its readiness probe
    Container api of pod shop/api-8685bf58ff-2fnv5 on worker-1 answers its readiness probe
    Container web of pod shop/web-5cc768c749-pwkgz on worker-1 answers its readiness probe
    Container api of pod shop/api-8685bf58ff-2qg7k on worker-1 answers its readiness probe
    Container web of pod shop/web-5cc768c749-htbqp on worker-1 answers its readiness probe
    Container api of pod shop/api-8685bf58ff-jh7lw on worker-2 answers its readiness probe
    Container web of pod shop/web-5cc768c749-jrm2p on worker-2 answers its readiness probe

kubectl patch service web -n shop -p '{"spec":{"ports":[{"port":80,"targetPort":8081}]}}'
run 10s
must Request * failed between users and web *: refused: nothing listens on port 8081

kubectl patch service web -n shop -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
run 3s
kubectl patch deployment db -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"db","readinessProbe":{"httpGet":{"port":5433}}}]}}}}'
run 30s
must not Request * failed *
must The readiness probe of db of pod shop/db-* failed: *:5433: connect: connection refused
must not Container db of pod * answers its readiness probe
