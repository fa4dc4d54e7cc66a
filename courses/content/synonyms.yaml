# For the search: what people type, in the singular and in lower case, and the words that the course uses for it.
# A word of the course may be incomplete: "autoscal" finds "autoscaler" and "autoscaling".
# What people type may also be a phrase of two words.
"502": [graceful, kube-proxy, readiness]
admission: [quota, webhook]
affinity: [node selector, spread]
anti-affinity: spread
apiserver: api server
auth: [authentication, authorization]
autoscale: autoscal
autoscaler: autoscal
autoscaling: autoscal
az: zone
backoff: back-off
backup: snapshot
cert: certificate
chart: helm
cm: configmap
config: [configmap, setting]
configuration: [configmap, setting]
consensus: [raft, quorum]
containerd: container runtime
coredns: dns
crashloop: crash loop
crd: [custom resource, customresourcedefinition]
cri-o: container runtime
cron: job
cronjob: job
debug: [kubectl describe, kubectl logs, troubleshoot]
disaster recovery: [restore, snapshot]
downtime: [outage, interruption]
ds: daemonset
election: elect
env var: [variable, configmap]
env: [variable, setting]
environment: variable
errimagepull: imagepullbackoff
evicted: evict
failover: [takes over, standby, new leader]
firewall: networkpolic
garbage collection: [garbage collector, finalizer]
ha: control plane
health: probe
healthcheck: probe
high availability: [failover, quorum]
hpa: autoscal
iptables: kube-proxy
ipvs: kube-proxy
istio: [gateway, sidecar]
k8s: kubernetes
kubeproxy: kube-proxy
loadbalancer: load balancer
maintenance: drain
manifest: yaml
master: control plane
multi-az: zone
netpol: networkpolic
networking: [service, dns, networkpolic]
notready: [not ready, unknown]
ns: namespace
oom: oomkilled
password: secret
pdb: [poddisruptionbudget, budget]
permission: [rbac, rights]
persistentvolume: [disk, claim]
persistentvolumeclaim: claim
policies: policy
prometheus: metrics
pv: [disk, claim]
pvc: claim
qos: [memory limit, resource request]
quorum: majority
ram: memory
rbac: rolebinding
rollback: [undo, go back]
scaling: [scale, autoscal]
security: [rights, networkpolic, secret, certificate]
service mesh: [gateway, sidecar]
serviceaccount: service account
shutdown: [sigterm, grace period]
split brain: [quorum, leader election]
ssl: certificate
stateful: statefulset
storage: [disk, volume]
sts: statefulset
svc: service
throttling: [throttl, cpu limit]
tls: certificate
update: [rollout, new version]
upgrade: [rollout, new version]
volume: [disk, claim]
zero downtime: [rolling update, graceful]
