# rule: A NetworkPolicy drops every connection to the pods that it selects, except those that a rule allows.
# source: kubernetes.io/docs/concepts/services-networking/network-policies
# shows: RequestFailed

cluster control_planes=1 workers=2 zones=1 seed=6 app=shop rate=2
run 40s
must not Request * failed*

kubectl apply -n shop -f - {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"db-closed"},"spec":{"podSelector":{"matchLabels":{"app":"db"}}}}
run 5s
    Request 1048617 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048618 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048619 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048620 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048621 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048622 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048623 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048624 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
must Request * failed between api and db *: timed out: a NetworkPolicy does not allow it

kubectl apply -n shop -f - {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"db-for-api"},"spec":{"podSelector":{"matchLabels":{"app":"db"}},"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"api"}}}],"ports":[{"port":5432}]}]}}
run 10s
    Request 1048625 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it
    Request 1048626 failed between api and db (pod shop/db-7c74f4ff66-mkpd5): timed out: a NetworkPolicy does not allow it

kubectl get networkpolicies -n shop
run 10s
must not Request * failed*
