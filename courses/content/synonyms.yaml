# For the search: what people type, in the singular and in lower case, and the words that the course uses for it.
# A word of the course may be incomplete: "autoscal" finds "autoscaler" and "autoscaling".
affinity: [node selector, spread]
apiserver: api server
auth: [authentication, authorization]
autoscale: autoscal
autoscaler: autoscal
autoscaling: autoscal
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
downtime: [outage, interruption]
ds: daemonset
election: elect
env: [variable, setting]
environment: variable
errimagepull: imagepullbackoff
failover: [takes over, standby, new leader]
firewall: networkpolic
ha: control plane
health: probe
healthcheck: probe
hpa: autoscal
ipvs: kube-proxy
iptables: kube-proxy
k8s: kubernetes
loadbalancer: load balancer
maintenance: drain
manifest: yaml
netpol: networkpolic
networking: [service, dns, networkpolic]
notready: [not ready, unknown]
ns: namespace
password: secret
pdb: [poddisruptionbudget, budget]
permission: [rbac, rights]
persistentvolume: [disk, claim]
persistentvolumeclaim: claim
policies: policy
pv: [disk, claim]
pvc: claim
quorum: majority
ram: memory
rbac: rolebinding
rollback: [undo, go back]
scaling: [scale, autoscal]
security: [rights, networkpolic, secret, certificate]
serviceaccount: service account
shutdown: [sigterm, grace period]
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
