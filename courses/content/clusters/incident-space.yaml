# Incident 8.7: a build pipeline leaves its reports in the cluster, until the database of etcd is full. Then it
# tries again every 15 s. The limit is 2 MiB instead of 2 GiB, so that about ten reports are enough.
control_planes: 3
workers: 4
zones: 2
seed: 61
app: shop
etcd_quota: 2
hidden: machines
warm_up: 90
past:
- "@12s kubectl create namespace ci"
- '@13s shell "seq 100000 116600 > /tmp/report; n=831; report() { kubectl create configmap report-$n --from-file=/tmp/report -n ci > /dev/null 2>&1 && n=$((n + 1)); }; while report; do sleep 4; done; while sleep 15; do report; done"'
- "@88s kubectl set image deployment/web web=shop/web:2.0 -n shop"
