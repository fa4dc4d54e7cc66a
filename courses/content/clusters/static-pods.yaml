# A small cluster whose picture shows the system pods, also the static ones.
control_planes: 1
workers: 2
zones: 1
seed: 93
app: shop
system_pods: all
