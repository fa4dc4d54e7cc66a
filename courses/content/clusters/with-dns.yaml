# The usual cluster, with a pod in the namespace staging to ask from.
control_planes: 3
workers: 4
zones: 2
seed: 61
app: shop
system_pods: dns
past:
- '@10s kubectl create namespace staging'
- '@11s kubectl run shell --image=alpine/curl -n staging -- sleep 1d'
