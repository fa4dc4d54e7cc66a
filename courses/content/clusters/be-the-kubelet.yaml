# The learner is the kubelet of worker-2, for the life of one pod. With this seed, the only db pod runs elsewhere.
control_planes: 1
workers: 3
zones: 1
seed: 51
app: shop
role: kubelet worker-2
rounds:
  - - '@0s kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "mail", "namespace": "shop", "labels": {"app": "mail"}}, "spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-2"}, "containers": [{"name": "mail", "image": "redis:7.4"}]}}'
  - - "@0s kubectl exec mail -n shop -- kill 1"
  - - "@0s kubectl exec mail -n shop -- kill 1"
  - - "@0s kubectl delete pod mail -n shop --wait=false"
