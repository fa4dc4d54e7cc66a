# rule: Names are looked up in the pods behind the Service kube-dns. Without one, a resolver asks again after 5 s and gives up after 10 s. Programs use the addresses that they know for 30 s.
# source: github.com/kubernetes/dns, docs/specification.md; resolv.conf(5) (timeout, attempts); kubeadm, app/phases/addons/dns (ttl 30)
# shows: RequestFailed NameLookedUp

cluster control_planes=1 workers=2 zones=1 seed=74 app=shop rate=1
run 20s
kubectl run box --image=nginx
run 10s
kubectl exec box -- curl -s web.shop
run 1s
    default/box looked up web.shop: there is no web.shop.default.svc.cluster.local; web.shop.svc.cluster.local has the address 10.96.1.1
must default/box looked up web.shop: there is no web.shop.default.svc.cluster.local; web.shop.svc.cluster.local has the address *
must OK*

kubectl scale deployment coredns -n kube-system --replicas=0
run 5s
kubectl exec box -- curl web.shop
run 8s
    default/box looked up web.shop: no DNS server answers
must not *Could not resolve host*

run 4s
must *Could not resolve host: web.shop*

run 30s
    Request 1048618 failed between web and api (pod shop/api-8685bf58ff-dzg88): api cannot look up the name db: no DNS server answers
    Request 1048619 failed between users and web (pod shop/web-5cc768c749-zgdch): web cannot look up the name api: no DNS server answers
    Request 1048620 failed between users and web (pod shop/web-5cc768c749-zgdch): web cannot look up the name api: no DNS server answers
    Request 1048621 failed between users and web (pod shop/web-5cc768c749-zgdch): web cannot look up the name api: no DNS server answers
    Request 1048622 failed between users and web (pod shop/web-5cc768c749-zgdch): web cannot look up the name api: no DNS server answers
    Request 1048623 failed between users and web (pod shop/web-5cc768c749-42759): web cannot look up the name api: no DNS server answers
    Request 1048624 failed between users and web (pod shop/web-5cc768c749-42759): web cannot look up the name api: no DNS server answers
    Request 1048625 failed between users and web (pod shop/web-5cc768c749-dw2jf): web cannot look up the name api: no DNS server answers
must *cannot look up the name api: no DNS server answers*

kubectl logs deployment/web -n shop --tail=1
run 1s
    Request 1048626 failed between users and web (pod shop/web-5cc768c749-dw2jf): web cannot look up the name api: no DNS server answers
must *error: could not resolve host: api*

kubectl scale deployment coredns -n kube-system --replicas=1
run 15s
    Request 1048627 failed between users and web (pod shop/web-5cc768c749-42759): web cannot look up the name api: no DNS server answers
    Request 1048628 failed between users and web (pod shop/web-5cc768c749-dw2jf): web cannot look up the name api: no DNS server answers
    Request 1048629 failed between users and web (pod shop/web-5cc768c749-zgdch): web cannot look up the name api: no DNS server answers
    Request 1048630 failed between users and web (pod shop/web-5cc768c749-42759): web cannot look up the name api: no DNS server answers
    Request 1048631 failed between users and web (pod shop/web-5cc768c749-42759): web cannot look up the name api: no DNS server answers
    Request 1048632 failed between users and web (pod shop/web-5cc768c749-42759): web cannot look up the name api: no DNS server answers
must Request * was answered in 50??.? ms by *

kubectl exec box -- curl -s web.shop
run 10s
    default/box looked up web.shop: there is no web.shop.default.svc.cluster.local; web.shop.svc.cluster.local has the address 10.96.1.1
must OK*
must not Request * failed *
