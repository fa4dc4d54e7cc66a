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
crash loop: crashloopbackoff
crashloop: crashloopbackoff
crd: customresourcedefinition
credential: password
cron job: cronjob
daemon set: daemonset
db: database
dead: die
destroy: delete
diagnose: debug
died: die
dies: die
differ: difference
different: another
directory: folder
disappear: lost
disappeared: lost
display: see
dying: die
env: environment
external: outside
externally: outside
failure: fail
get rid: delete
ha: highly available
hang: stuck
hanging: stuck
healthcheck: health check
high availability: highly available
hpa: autoscaling
inspect: see
instance: replica
k8s: kubernetes
kubeproxy: kube proxy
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
particular: specific
pc: laptop
pdb: disruption budget
persist: keep
persistentvolume: persistent volume
persistentvolumeclaim: persistent volume claim
poddisruptionbudget: disruption budget
postgres: database
postgresql: database
prevent: restrict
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
speak: talk
ssl: tls
stateful set: statefulset
storageclass: storage class
sts: statefulset
svc: service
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
yml: yaml
