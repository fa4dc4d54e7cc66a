# The learner is a follower of etcd. The first leader misses a term, and returns when the second one stops.
control_planes: 3
workers: 2
zones: 2
seed: 61
app: shop
role: etcd
rounds:
  - []
  - - "@0s fault kill_process machine={leader} process=etcd"
  - - "@2s fault kill_process machine={leader} process=etcd"
    - "@3s heal kill_process machine={other} process=etcd"
  - []
