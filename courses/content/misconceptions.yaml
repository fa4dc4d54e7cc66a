# What is true instead of each misconception that a wrong answer names.
403-and-401-are-equal: 401 means that the API server does not know who is asking. 403 means that it knows the caller, but the caller is not allowed to do this.
a-crd-has-behaviour: A definition only lets the API server store a new kind. It takes a controller to act on such objects.
a-higher-limit-repairs: A program whose memory grows without end reaches any limit. A higher limit only takes longer to reach.
a-job-retries-for-ever: A Job gives up when it has reached its backoffLimit, which is 6 by default.
a-job-runs-once: A Job tries again after a failure, until it succeeds often enough or reaches its limit.
a-lease-elects-the-etcd-leader: The members of etcd elect their leader by vote. Leases choose the leading scheduler and controller-manager.
a-lease-is-a-lock: A Lease only says who should lead. It cannot stop a former leader, and the API server still accepts its requests.
a-new-token-gives-rights: A token only proves who somebody is. Rights come from a Role and its binding.
a-policy-is-all-or-nothing: NetworkPolicies add up. A second one can allow what is missing, and the first one stays as it is.
a-request-makes-faster: A CPU request reserves room on a node. Only the limit decides how long a program has to pause.
a-service-checks-its-pods: A Service is only an object and checks nothing. Controllers keep the list of ready addresses, and kube-proxy writes rules from it.
a-statefulset-elects-a-primary: A StatefulSet gives names and disks. The database or its operator decides which member is the primary.
a-taint-is-a-lock: A taint keeps away only the pods that do not tolerate it.
a-webhook-can-approve-itself: A webhook that checks its own pods cannot come back once all of them are gone. More replicas only make that rarer.
admission-checks-stored-objects: Admission checks requests. It never stops or changes what is already stored.
all-use-raft: Only the members of etcd use Raft. The scheduler and the controller-manager agree on a leader with a Lease, and API servers need no leader.
allowing-denies-nothing: A policy isolates the pods that it selects. They then accept only what some policy allows.
an-alarm-is-the-fault: The alarm only reports that the database is full. As long as the database is full, the next write that does not fit raises the alarm again.
an-average-shows-every-pause: An average over many seconds hides the pauses. A CPU limit works in periods of 100 ms.
any-node-that-fits: The scheduler does not take the first node that fits. It scores them all, and prefers those with much CPU and memory left.
api-server-checks-capacity: The API server stores a pod of any size. The scheduler finds out whether a node has room for it.
api-server-checks-images: The API server stores the name of an image without asking whether it exists. The worker that needs the image is the first to find out.
api-server-creates-pods: The API server only checks and stores objects. A controller asks it to create the pods.
api-server-has-state: An API server keeps nothing of its own. Everything is stored in etcd, so any API server can take over.
api-server-pushes-to-nodes: The API server does not call the programs on the nodes to give them work. They watch it for changes that concern them.
base64-is-encryption: base64 is only another way to write text. Anybody can decode it.
bindings-expire: A binding never expires. A pod stays bound to its node until it is deleted.
budgets-stop-crashes: A PodDisruptionBudget limits only evictions, such as those of a drain. It cannot prevent a failure.
budgets-stop-preemption: The scheduler prefers victims whose budget allows it. If there are none, it preempts the others anyway.
budgets-time-out: A budget has no time limit. It refuses evictions for as long as they would violate it.
certificates-can-be-revoked: Kubernetes cannot revoke a certificate. It is accepted until it expires, or until its certificate authority is replaced.
certificates-carry-rights: A certificate proves a name and groups. Bindings say what they may do.
caches-are-current: A component knows only what its watch has delivered. Until the next event arrives, it acts on the old state.
clients-must-be-reconfigured: kubectl and the workers use the address of the load balancer, which connects them to an API server that works.
cluster-rebalances: Nothing moves a running pod. It stays on its node until it is deleted, even if other nodes are empty.
components-ask-first: Components decide from their caches. A kubelet restarts a container without asking the API server.
config-picks-the-leader: The configuration names the members of etcd, not their leader. The members elect it by vote.
control-plane-down-app-down: Workers keep their containers and packet rules without the control plane. Only changes wait.
controllers-bypass-admission: Each new pod passes admission, even if a controller creates it from an old template.
controllers-carry-traffic: The cloud controller manager configures load balancers. No request passes through it.
controllers-poll: Components do not have to look again at intervals. A watch tells them of every change.
cordon-stops-everything: A cordon keeps ordinary new pods away. The pods of a DaemonSet tolerate it, and running pods stay.
crash-loop-gives-up: The kubelet never gives up on a crashing container. It only waits longer before each new start.
crashing-pods-move: A pod keeps its node. After a crash, its container starts again on the same worker.
dead-is-dead: A crashed program closes its connections, and clients try again at once. A dead machine closes nothing, and clients wait.
defaults-change-existing-pods: A pod gets its priority when it is created. A new default class does not change the pods that exist.
delete-means-gone: A delete first marks the pod. The object is removed after the kubelet has stopped the containers.
deleting-shrinks-the-file: When you delete and compact, space becomes free inside the file. The file becomes smaller only when the member is defragmented.
deletions-time-out: A deletion has no time limit. An object stays until its last finalizer is removed.
deployment-deletes-pods: The Deployment controller changes only ReplicaSets. The ReplicaSet controller creates and deletes the pods.
deployments-know-when-work-is-done: A Deployment expects its pods to run all the time. A container that ends is started again, even if it succeeded.
desired-is-an-order: The number of replicas is not an order that is carried out once. A controller compares it with what exists, again and again.
disks-follow-pods: Such a disk can be attached to only one node at a time. It is released only when the old pod is known to be gone.
dns-asks-for-every-name: CoreDNS answers from a copy of the Services in its memory. It needs the API server to start, and to learn of changes.
dns-carries-traffic: A DNS server only tells a program the address for a name. The traffic goes from pod to pod.
dns-is-always-allowed: A policy for outgoing traffic also applies to DNS queries. They need a rule of their own.
dns-points-to-pods: The name of a Service leads to the address of the Service. The rules on the node choose a pod.
drain-surges: A drain only asks pods to leave. It starts no pod, so a single replica leaves a gap.
elections-take-long: The members of etcd notice after 1.0 to 2.0 s that their leader is gone, and then elect another one at once.
endpoints-go-first: Nothing waits until the address is removed. The kubelet and kube-proxy work at the same time, and the program may stop first.
even-is-forbidden: An even number of members works, but it survives no more failures than the odd number below it.
events-are-stored-for-all: There is no queue of events for each controller. After a restart, a controller lists the objects and compares them with what is desired.
every-fault-is-in-the-log: A container that was never created has no log. The reason is in the events of its pod.
every-member-adds-safety: An extra member can also raise the majority. Four members survive only one failure, just like three.
every-pod-needs-the-plugin: A pod in the host's network uses the address of its machine. It starts without a network plugin.
every-wait-is-the-grace: After 50 s of silence, a node becomes Unknown. A crashed leader is replaced when its Lease has not changed for 15 s.
every-wait-is-the-toleration: A node becomes Unknown after about 50 s of silence. Only then does the wait of 300 s for its pods begin.
everyone-writes-etcd: Only the API server talks to etcd. All other programs read and write through the API server.
expired-means-lost: A certificate authority can sign new certificates for as long as it is valid itself. Those that kubeadm creates are valid for ten years.
failover-is-instant: The cluster notices a failure only because something is silent, and it waits some time before it acts.
failover-is-slow-work: The work takes seconds. Nearly all of the time is spent waiting on purpose, in case the machine comes back.
fastest-machine-wins: Speed does not decide. The first to ask for votes usually wins, and a random wait decides who is first.
files-are-read-once: The kubelet updates mounted ConfigMaps about once a minute, without a restart.
force-delete-cleans-up: If you remove a finalizer by hand, only the object goes. Whatever its controller should have cleaned up is left behind.
force-is-safe: Nobody checks whether the machine is off. Removing an object does not stop a program.
free-cpu-is-pooled: A pod runs on one machine. It needs one node with enough room, no matter how much is free on the others.
frozen-means-gone: The others do not wait for a frozen leader. One of them takes the Lease when it has run out.
heartbeats-use-the-pod-network: A kubelet reaches the API server over the network of the machines. It needs no route to other pods.
history-is-kept: etcd keeps old revisions only for a few minutes. Then compaction removes them.
images-are-in-etcd: etcd stores only the name of an image. The image itself is in a registry, and on the nodes that use it.
kinds-need-a-controller: The API server stores every valid object. It does not know whether a controller will act on it.
kube-proxy-starts-pods: kube-proxy only writes packet rules for Services. The kubelet tells the runtime to start the containers.
kubeadm-installs-a-network: kubeadm installs CoreDNS and kube-proxy, but no network plugin. You have to choose and install one.
kubeadm-upgrades-kubelets: kubeadm upgrades the static pods and the add-ons. You upgrade each kubelet with the package manager of its machine.
kubelet-creates-pods: The kubelet runs pods that are bound to its node. For a Deployment, the ReplicaSet controller creates them.
kubelet-reads-etcd: The kubelet never talks to etcd. It watches the API server.
kubelets-choose: Kubelets do not choose pods. Without a scheduler, a new pod stays without a node.
kubelets-take-over: A kubelet runs only pods that are bound to its own node, and a binding never changes. New pods take the place of the lost ones.
leaders-live-together: etcd, the scheduler and the controller-manager each have a leader of their own. These can be on different machines.
liveness-only-takes-traffic: A failed liveness probe restarts the container. Only a failed readiness probe leaves it running, without requests.
liveness-waits-for-the-start: A liveness probe begins soon after the start of the container. Only a startup probe makes it wait.
load-balancers-pick-the-leader: The load balancer only chooses an API server. The scheduler and the controller-manager each choose their leader with a Lease.
masters-need-a-binding: The API server allows the group system:masters everything, without looking at any binding.
load-balancers-know-pods: By default, a load balancer sends to any node. That node picks a pod, and replaces the client's address with its own.
memory-is-throttled: Above its CPU limit, a program is slowed down. Above its memory limit, it is killed.
minor-versions-can-be-skipped: The API server is upgraded one minor version at a time, even if there is only one.
mirror-pods-control-containers: A static pod follows only its file. Its Pod object is a report, and no Deployment manages it.
missed-event-means-missed-work: Controllers compare what is desired with what exists. So they also find what they missed.
missing-pods-have-events: A pod that was never created has no events. The reason is in the events of the object that should own the pod.
missing-pods-need-room: A pod without room is Pending. If there is no pod at all, its creation was refused.
more-members-are-safer: What counts is where the members are. If one place has the majority, that place must not fail.
more-replicas-always-help: More replicas help only if each pod has too much to do. Here, every new pod runs into the same problem.
names-are-looked-up-once: A program remembers an address only for a while. Then it has to ask a DNS server again.
names-are-never-reused: A StatefulSet numbers its pods. When one is gone, its replacement gets the same name.
namespaces-are-networks: A namespace neither allows nor blocks connections. Policies also apply between its own pods.
nodes-keep-using-the-token: A kubelet uses the bootstrap token only to get its first certificate. From then on it signs in with a certificate.
nodes-take-turns: The scheduler does not take turns. It scores the nodes that fit and picks the best.
not-ready-means-machine-down: If a node is not Ready, its kubelet is silent or reports a problem. The machine and its containers may still be running.
one-big-brain: The controller-manager is a set of separate controllers. If one of them fails, the others can still work.
one-incident-one-cause: Several changes can break something together, although each alone does no harm. Look for all of them.
one-missed-renewal-is-enough: One late renewal proves nothing. A node becomes Unknown only after 50 s of silence.
one-queue-for-all: Each priority level has its own seats and queues. A client can fill only those of its own level.
only-admins-have-priority: Controllers, kubelets and leader election each have their own priority level.
only-the-toleration-counts: The wait of 300 s begins only after the node is Unknown and tainted, which itself takes about a minute.
only-yaml-files-count: The kubelet reads all files in its manifest folder, whatever their ending. It skips only names that begin with a dot.
operators-do-everything: An operator that creates a Deployment leaves the pods to the built-in controllers.
outsiders-pick-the-leader: Nobody outside etcd picks its leader. The members elect it by vote.
owners-reach-everywhere: An owner reference works only within a namespace. Anything outside it has to be cleaned up by another controller.
pods-move: A pod never moves. It is deleted, and a new pod with a new name is created and bound to another node.
pods-replace-themselves: A pod does not replace itself. A controller creates a new one, and for that it needs the API server.
policies-override: NetworkPolicies have no order and no deny rules. A connection is allowed if any of them allows it.
probes-are-for-the-whole-shop: A probe should check only its own pod. If it checks a shared service, all pods fail at the same moment.
probes-cross-the-network: A probe comes from the kubelet on the pod's own node. It does not test the path from other nodes.
processes-are-worse: A program that stops is noticed at once, because its machine still answers. The loss of a whole machine is noticed late.
quota-is-the-schedulers-work: The API server checks a quota when a pod is created. The scheduler never sees a pod that was refused.
quota-refuses-the-wish: A quota does not refuse a Deployment that asks for too many pods. It refuses the pods themselves, when a controller creates them.
rbac-denies: RBAC has no rules that forbid something. Anything that no rule allows is forbidden.
readiness-restarts: A failed readiness probe takes the requests away. The container keeps running.
reboots-are-free: A reboot stops every container on the machine, including those that work.
refusals-are-all-alike: Each stage of the API server refuses for its own reason, and the error says which stage it was.
replacement-frees-the-old: A pod is removed when its containers have stopped. Its replacement has no influence on that.
restarting-is-a-repair: A restart repairs only what is broken in the restarted program itself.
restarts-are-faster: Each restart begins from scratch and takes as long as the first start.
restarts-are-immediate: Only the first restart comes at once. Then the kubelet waits 10 s, 20 s, 40 s and so on, up to 5 minutes.
restarts-replace-pods: A restart replaces only the container. The pod keeps its name, its address and its node.
restore-merges: A restore brings back exactly what is in the snapshot. All later changes are lost.
restore-touches-only-etcd: After a restore, the kubelets that read their pods again start what should be running, and stop what should not.
rights-follow-the-account: A Role and its RoleBinding apply in their own namespace, wherever the account lives.
rollouts-cut-the-grace-short: A rollout kills no pod. Each old pod gets its whole grace period, even after the rollout is complete.
rollouts-replace-all-at-once: A rollout goes step by step. It stops an old pod only when enough others are ready.
rollouts-stop-pods-first: With up to three pods, the defaults allow one extra pod, but no missing pod. A rollout starts a new pod first.
rules-need-the-api-server: The packet rules are in the kernel of each worker. They keep working without the API server.
running-pods-change-their-image: A rollout does not change running pods. It creates new pods from the new template, and deletes the old ones.
runtime-crash-kills-containers: Containers keep running while the runtime is down. Only starts and stops have to wait.
runtime-means-docker: Any runtime that implements the CRI will do, such as containerd or CRI-O. Images have a common format.
runtimes-must-match: Each kubelet talks only to the runtime on its own machine. Workers may use different ones.
scheduler-checks-images: The scheduler does not ask registries. It only prefers nodes that have the image already.
scheduler-creates-pods: The scheduler creates no pods. It chooses a node for pods that exist already.
scheduler-keeps-pods: The scheduler is done with a pod once the pod is bound. Running pods do not need it.
scheduler-looks-at-load: The scheduler adds up what pods request, not what they use at the moment.
scheduler-starts-containers: The scheduler only writes the name of a node into the pod. The kubelet of that node tells the runtime to start the containers.
scheduler-starts-pods: The scheduler only writes the name of a node into the pod. The kubelet of that node tells the runtime to start the containers.
selectors-are-validated: Nothing checks that a selector matches a node. A selector that matches nothing is valid, and raises no error.
selectors-are-wishes: A node selector is strict. A pod that finds no node with the label stays Pending.
selectors-reserve-nodes: A node selector affects only the pods that have it. All others may still use the node, unless it has a taint.
service-is-a-server: A Service is not a program or a machine. It is an address, and each node has packet rules for it.
services-drain-connections: A Service waits for nothing. The program itself has to finish its requests after SIGTERM.
short-names-work-everywhere: A short name is looked up only in the namespace of the pod that asks.
sigterm-waits-for-ever: When the grace period is over, the kubelet kills a program that is still running. The grace period is 30 s by default.
skew-is-a-limit: maxSkew limits how many more pods a zone may have than the zone with the fewest. It does not limit the number of pods in a zone.
slow-means-the-node-is-full: A CPU limit slows a program down even if its node is idle.
spreading-adapts: A strict rule counts a zone as long as its nodes exist, even if they have no power.
spreading-is-only-a-wish: With DoNotSchedule, a spread constraint is strict. A pod that would break it stays Pending.
standbys-act-too: Only the copy that holds the Lease acts. The others wait until the Lease has run out.
statefulsets-fail-over: A pod of a StatefulSet on a silent node is not replaced. Somebody has to confirm that it has stopped.
terminating-pods-count: For a Deployment, a pod that is marked for deletion no longer counts. It asks for a new one at once.
the-biggest-goes-first: A node that runs short of memory first evicts pods that use more than they requested.
the-client-decides-about-trust: Each side checks the other. A client can skip its own check, but the server still refuses an expired certificate.
the-fewest-pods-win: The scheduler does not simply count pods. It compares what they request with what the node has.
the-last-member-takes-over: One member out of three must not decide alone, although it has all the data. It needs a second vote.
the-limit-counts-tries: backoffLimit counts the retries. With a limit of 3, there are four attempts.
same-symptom-same-cause: The same symptom can have different causes. Only the evidence in this cluster tells them apart.
the-message-names-the-cause: An error message names what did not work. The cause can be somewhere else.
the-newest-goes-first: The age of a pod does not matter. Pods that use more than they requested are evicted first.
the-pause-is-constant: The pause between two restarts doubles each time, from 10 s up to 5 minutes.
the-pause-is-extra: The preStop hook is part of the grace period. The longer it takes, the less time is left for the program.
the-same-pod-comes-back: A pod that is gone does not come back. Its replacement is a new pod, with a new address and nothing in memory.
tolerations-attract: A toleration only allows a pod to run on a node. To make the pod run there, add a node selector or node affinity.
traffic-passes-kube-proxy: kube-proxy only writes the rules. The kernel forwards the packets, even while kube-proxy is down.
traffic-passes-the-api-server: Requests to an application do not pass through the API server. They follow the packet rules on the workers.
traffic-passes-the-runtime: The runtime starts and stops containers. Their traffic goes through the kernel and not through the runtime.
uncordon-brings-pods-back: An uncordon only opens a node to new pods. Pods that run elsewhere stay where they are.
undo-restores-data: An undo brings back the old template of the pods. Data in volumes and databases stays as it is.
unknown-means-stopped: Unknown means only that the kubelet is silent. Its containers may still be running.
unready-pods-get-requests: A Service sends requests only to pods that are ready. A new pod gets none before its readiness probe succeeds.
utilization-is-of-the-limit: Utilization is a percentage of the request. The limit is not part of the calculation.
utilization-is-of-the-node: An autoscaler divides the usage of pods by their requests. It does not look at the nodes.
validation-sees-the-original: Mutating admission comes first. Validating admission sees the object with all changes.
variables-follow: Environment variables are read once, when a container starts. Only a new container gets the new value.
volumes-die-with-pods: A claim and its volume are objects of their own. They stay when a pod is deleted.
workers-are-upgraded-first: A kubelet must not be newer than the API server, so the control plane is upgraded first.
