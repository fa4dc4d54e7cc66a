# A small cluster, with the pods of Kubernetes itself in the picture.
control_planes: 1
workers: 2
zones: 1
seed: 31
app: shop
system_pods: all
