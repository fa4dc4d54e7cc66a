# For the search: it reads each word on the left as the words on the right, in a query and in the course alike.
# Write one or two words on the left, in the singular and in lower case. To answer a question, list it in a lesson instead.
access: reach
accessible: reach
accessing: reach
api server: apiserver
application: app
auto: automatically
automatic: automatically
autoscaler: autoscaling
back end: backend
back up: backup
boot: start
broke: not work
broken: not work
cert: certificate
certain: specific
cm: configmap
communicate: talk
communication: talk
compare: difference
comparison: difference
computer: node
config: configuration
config map: configmap
configure: configuration
container: container pod
copies: replica
coworker: colleague
crash loop: crashloopbackoff
crashloop: crashloopbackoff
crd: customresourcedefinition
credential: password
cron job: cronjob
daemon set: daemonset
datacenter: data center
datacentre: data center
db: database
dead: die
decide: choose
decrease: scale
destroy: delete
detect: notice
developer: colleague
development: dev
diagnose: debug
died: die
dies: die
differ: difference
different: another
different from: difference
directory: folder
disappear: lost
disappeared: lost
disk: storage
display: see
dying: die
env: environment
external: outside
externally: outside
failure: fail
front end: frontend
get rid: delete
ha: highly available
hang: stuck
hanging: stuck
healthcheck: health check
high availability: highly available
hpa: autoscaling
increase: scale
inspect: see
instance: replica
interruption: downtime
k8s: kubernetes
kubeproxy: kube proxy
laggy: slow
latency: slow
launch: start
list: see
loadbalancer: load balancer
lose: lost
losing: lost
macbook: laptop
machine: node
make: create
master: control plane
microservice: app
modify: update
mongo: database
mongodb: database
mysql: database
netpol: network policy
networkpolicies: network policy
networkpolicy: network policy
notready: not ready
ns: namespace
online: public
oom: oomkilled
other: another
outage: downtime
particular: specific
pc: laptop
pdb: disruption budget
persist: keep
persistentvolume: persistent volume
persistentvolumeclaim: persistent volume claim
pick: choose
poddisruptionbudget: disruption budget
postgres: database
postgresql: database
prevent: restrict
prod: production
program: app
publicly: public
pv: persistent volume
pvc: persistent volume claim
ram: memory
reachable: reach
redis: database
remove: delete
replica set: replicaset
revert: rollback
roll back: rollback
same as: difference
security: secure
server: node
serviceaccount: service account
setting: configuration
setup: set up
several: multiple
show: see
showing: see
shutdown: shut down
site: website
sluggish: slow
speak: talk
ssl: tls
stateful set: statefulset
storageclass: storage class
sts: statefulset
svc: service
teammate: colleague
troubleshoot: debug
troubleshooting: debug
two: multiple
uninstall: delete
unreachable: not reach
vanish: lost
vanished: lost
var: variable
versus: difference
view: see
visit: reach
vm: virtual machine
vps: node
vs: difference
web app: website
web page: website
webapp: app
wiped: lost
worker: worker node
yml: yaml
