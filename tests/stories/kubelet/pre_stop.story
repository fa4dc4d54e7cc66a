# rule: A program that stops at once loses requests, because its address leaves the rules of the nodes a little later. A pause before SIGTERM prevents this.
# source: kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle (termination of pods); kubernetes/pkg/kubelet/lifecycle/handlers.go (sleep)
# shows: PodKilled

cluster control_planes=1 workers=3 zones=1 seed=68 app=shop rate=20
run 20s
kubectl set image deployment/web web=shop/front:1.0 -n shop
run 30s
    The kubelet of worker-1 stops pod shop/web-5cc768c749-b2hff: its deletion was asked for
    The kubelet of worker-3 stops pod shop/web-5cc768c749-56rfm: its deletion was asked for
    The kubelet of worker-2 stops pod shop/web-5cc768c749-7lb4v: its deletion was asked for

kubectl rollout restart deployment/web -n shop
run 30s
    The kubelet of worker-3 stops pod shop/web-5bc65fbd4d-75j7g: its deletion was asked for
    The kubelet of worker-1 stops pod shop/web-5bc65fbd4d-xxsjf: its deletion was asked for
    The kubelet of worker-2 stops pod shop/web-5bc65fbd4d-gngv4: its deletion was asked for
must Request * failed between users and web*

kubectl patch deployment web -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
run 40s
    The kubelet of worker-1 stops pod shop/web-8bb8d8467-pn25p: its deletion was asked for
    The kubelet of worker-3 stops pod shop/web-8bb8d8467-gk5nj: its deletion was asked for
    The kubelet of worker-2 stops pod shop/web-8bb8d8467-gfdp9: its deletion was asked for

kubectl rollout restart deployment/web -n shop
run 40s
    The kubelet of worker-3 stops pod shop/web-b46c7d8d9-9s7bl: its deletion was asked for
    The kubelet of worker-1 stops pod shop/web-b46c7d8d9-4cgm6: its deletion was asked for
    The kubelet of worker-2 stops pod shop/web-b46c7d8d9-zs28z: its deletion was asked for
must not Request * failed *
