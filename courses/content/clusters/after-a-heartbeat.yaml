# The usual cluster, just after a heartbeat of worker-2. If it dies now, it is Unknown 50 s later on the clock.
control_planes: 3
workers: 4
zones: 2
seed: 61
app: shop
objects: []
warm_up: 35
