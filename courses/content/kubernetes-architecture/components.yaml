# The reference page of each component, and its tile on the map of the course. See docs/reference/lesson-format.md.
# Leave incidents out of `related`: the page of a component would give their cause away.
api-server:
  title: API server
  program: kube-apiserver
  runs: On every control-plane machine, as a static pod. All replicas serve at the same time. Workers and users reach them through a load balancer, if there are several. The components of a control-plane machine use the replica beside them.
  summary: Serves the Kubernetes API. Users and components read and change objects only through it.
  module: 1
  topics: RBAC, watches, admission
  related: ["0.1", "2.1", "4.7", "7.1", "7.2"]
  does:
    - Authenticates each request, and checks that its user is authorized, usually with RBAC.
    - Passes each write through mutating admission, validation and validating admission, and then stores it in etcd.
    - Tells the clients that watch a kind of object about each change.
    - It starts no container and chooses no node. Other components see the stored objects and act on them.
  talks:
    etcd: The API server reads, writes and watches keys over gRPC. No other component of Kubernetes does.
    scheduler: Watches pods and nodes, and creates bindings.
    controller-manager: Watches most kinds of objects, and creates, changes and deletes them.
    kubelet: Watches its pods and reports status. The API server calls it for `kubectl logs`, `exec` and `port-forward`.
    kube-proxy: Watches Services and EndpointSlices.
  stores: No objects of its own. It keeps a cache of objects and recent changes in memory, and fills it from etcd when it starts.
  ports:
    "6443": The API, over HTTPS. Also `/livez`, `/readyz` and `/metrics`.
  flags:
    - {name: --etcd-servers, about: The addresses of the etcd members. Required.}
    - {name: --authorization-mode, default: AlwaysAllow, about: "The authorizers, in order. kubeadm sets `Node,RBAC`. The alternative is a file, named by `--authorization-config`."}
    - {name: --request-timeout, default: 1m0s, about: How long a request may take. Watches have their own limit.}
    - {name: --default-unreachable-toleration-seconds, default: "300", about: "How long a pod stays on an unreachable node, unless the pod sets its own toleration."}
    - {name: --event-ttl, default: 1h0m0s, about: How long Events are kept.}
    - {name: --encryption-provider-config, about: "Without this file, Secrets are stored in etcd unencrypted."}
  stops:
    - kubectl, and every other client of the API.
    - Scheduling, scaling, rollouts, and the replacement of lost pods.
    - Changes to the rules of Services.
    - The leading scheduler and controller manager, which exit because they cannot renew their Leases.
  continues:
    - Pods run, and Services route with the rules that they have.
    - The kubelet restarts containers that exit.
  experiment:
    command: kubectl get pods -n shop
    watch: kubectl gets an error, but the shop still answers its visitors.
  sources: ["`pkg/kubeapiserver/options` and `k8s.io/apiserver` in the source of Kubernetes 1.37.0"]
  reading:
    kube-apiserver: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
    Controlling Access to the Kubernetes API: https://kubernetes.io/docs/concepts/security/controlling-access/

etcd:
  title: etcd
  program: etcd
  runs: On the control-plane machines or on dedicated machines, in production usually as three or five members. One member is the leader.
  summary: The key-value store that holds every object of the cluster.
  module: 2
  topics: Raft, quorum, backup and restore
  related: ["7.1", "7.4"]
  does:
    - Replicates each write with the Raft protocol. A write is committed when a majority of the members has it on disk.
    - Elects a new leader when the members no longer hear from the old one.
    - Numbers each change with a revision, which Kubernetes shows as `resourceVersion`.
    - Streams changes to watchers, from any revision that has not been compacted.
  talks:
    api-server: Reads, writes and watches the objects, and compacts old revisions every 5 minutes.
    etcd: The members send each other heartbeats, log entries and votes.
  stores: All objects, under keys such as `/registry/pods/NAMESPACE/NAME`. Each member has a full copy on its disk, as a write-ahead log and a database file. Images, logs and the contents of volumes are not in etcd.
  ports:
    "2379": Client requests.
    "2380": Messages between members.
  flags:
    - {name: --data-dir, default: "${name}.etcd", about: "Where the log and the database are. kubeadm sets `/var/lib/etcd`."}
    - {name: --heartbeat-interval, default: "100", about: Milliseconds between two heartbeats of the leader.}
    - {name: --election-timeout, default: "1000", about: Milliseconds without a heartbeat before a member may start an election. Each member waits a random time of up to twice as long.}
    - {name: --quota-backend-bytes, default: "0", about: "The limit of the database; 0 means 2 GiB. Above it, etcd raises an alarm and accepts only reads and deletions."}
    - {name: --max-request-bytes, default: "1572864", about: "The largest request, 1.5 MiB. This limits the size of an object."}
  stops:
    - Every write, and every read that must be current. The loss of a majority of the members is enough for that.
    - The leading scheduler and controller manager, which exit because they cannot renew their Leases.
    - The API servers. They fail their liveness probes, and the kubelets restart them again and again.
  continues:
    - Pods run, and Services route with the rules that they have.
    - The kubelet restarts containers that exit.
  experiment:
    command: kubectl scale deployment web --replicas=5 -n shop
    watch: The command waits and then fails, because the API servers have nowhere to read or store the Deployment. The shop still answers.
  sources: ["`server/etcdmain/help.go` and `server/embed/config.go` in the source of etcd 3.7.1"]
  reading:
    "etcd: Configuration options": https://etcd.io/docs/v3.7/op-guide/configuration/
    Operating etcd clusters for Kubernetes: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/

scheduler:
  title: Scheduler
  program: kube-scheduler
  runs: On every control-plane machine, as a static pod. The replica that holds the Lease works, and the others stand by.
  summary: Chooses a node for each pod that has none.
  module: 3
  topics: Requests, taints, topology spread
  related: ["0.1", "5.4", "7.1"]
  does:
    - Takes the pods without a node from a queue, highest priority first.
    - Filters out the nodes on which the pod cannot run. It compares resource requests, not actual use.
    - Scores the remaining nodes, and binds the pod to the best one. That sets `spec.nodeName`.
    - If no node fits, it may preempt pods of lower priority. Otherwise the pod stays Pending. The scheduler never moves a running pod.
  talks:
    api-server: The scheduler watches pods, nodes and volumes, creates bindings and Events, and renews its Lease. It never calls a kubelet.
  stores: Nothing on disk. Its queue and its cache of nodes and pods are in memory, and are rebuilt from the API server when it starts.
  ports:
    "10259": Health checks and metrics, over HTTPS.
  flags:
    - {name: --config, about: "A KubeSchedulerConfiguration file, with profiles, plugins and their weights."}
    - {name: --leader-elect, default: "true", about: Work only while holding the Lease.}
    - {name: --leader-elect-lease-duration, default: 15s, about: How long a standby waits after the last renewal that it saw.}
    - {name: --leader-elect-renew-deadline, default: 10s, about: How long the leader tries to renew the Lease before it exits.}
    - {name: podInitialBackoffSeconds, default: "1", about: "In the configuration file: the wait after a pod's first failed attempt. It doubles with each attempt."}
    - {name: podMaxBackoffSeconds, default: "10", about: "In the configuration file: the upper limit of that wait."}
  stops:
    - New pods get no node and stay Pending, including the replacements of lost pods.
  continues:
    - Pods that have a node start and run.
    - kubectl works, and controllers create pods.
  experiment:
    command: kubectl scale deployment web --replicas=5 -n shop
    watch: The new pods exist, but stay Pending without a node. They get one when the scheduler runs again.
  sources: ["`pkg/scheduler/apis/config` and `k8s.io/component-base` in the source of Kubernetes 1.37.0"]
  reading:
    kube-scheduler: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-scheduler/
    Scheduling Framework: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/

controller-manager:
  title: Controller manager
  program: kube-controller-manager
  runs: On every control-plane machine, as a static pod. The replica that holds the Lease works, and the others stand by.
  summary: Runs the built-in controllers. Each compares the desired state with the actual state, and acts on the difference.
  module: 4
  topics: Workloads, autoscaling, operators
  related: ["0.1", "0.3", "1.4", "6.1", "6.3", "7.3"]
  does:
    - Creates ReplicaSets for Deployments, Jobs for CronJobs, and pods for ReplicaSets, StatefulSets, DaemonSets and Jobs.
    - Taints nodes that have stopped sending heartbeats, and evicts their pods.
    - Lists the pods of each Service in EndpointSlices.
    - Binds claims to volumes, empties deleted namespaces, and deletes objects whose owners are gone.
  talks:
    api-server: The controllers watch objects and write objects. They never call each other, the scheduler or a kubelet.
  stores: Nothing on disk. Its caches and work queues are in memory. The controllers record their results in the `status` of objects.
  ports:
    "10257": Health checks and metrics, over HTTPS.
  flags:
    - {name: --controllers, default: "*", about: "The controllers to run. `*` means all that are on by default, and `-NAME` leaves one out."}
    - {name: --node-monitor-grace-period, default: 50s, about: "How long a node may go without a heartbeat before its Ready condition becomes Unknown. Before 1.32, the default was 40s."}
    - {name: --node-eviction-rate, default: "0.1", about: "The number of failed nodes per second whose pods are evicted, while the zone is healthy."}
    - {name: --horizontal-pod-autoscaler-sync-period, default: 15s, about: How often each autoscaler is evaluated.}
    - {name: --leader-elect-lease-duration, default: 15s, about: How long a standby waits after the last renewal that it saw.}
  stops:
    - Scaling, rollouts, CronJobs, and the replacement of deleted pods.
    - The detection of failed nodes, and updates of EndpointSlices.
  continues:
    - kubectl works, and changes are stored.
    - Pods run, and a pod that you create yourself is scheduled and started.
  experiment:
    command: kubectl scale deployment web --replicas=5 -n shop
    watch: The command succeeds, but no pod is created. The pods appear when the controller manager runs again.
  sources: ["`cmd/kube-controller-manager` and `pkg/controller` in the source of Kubernetes 1.37.0"]
  reading:
    kube-controller-manager: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
    Controllers: https://kubernetes.io/docs/concepts/architecture/controller/

kubelet:
  title: kubelet
  program: kubelet
  runs: On every node, as a service of the operating system. systemd restarts it 10 seconds after a crash.
  summary: Makes sure that the containers of the pods on its node run, and reports their status.
  module: 5
  topics: Probes, limits, ConfigMaps, shutdown
  related: ["0.4", "0.5", "1.4", "6.1", "6.2"]
  does:
    - Registers its node, and renews the node's Lease every 10 seconds.
    - Mounts the volumes of each pod that is bound to the node, and has the container runtime start its containers.
    - Runs the probes, and restarts containers that exit or fail their liveness probe.
    - Terminates deleted pods, evicts pods when memory or disk space runs low, and removes unused images.
  talks:
    api-server: The kubelet watches its pods and their ConfigMaps and Secrets, and writes status, Events and its Lease. It answers requests for logs and `exec`.
    runtime: The kubelet calls it through the Container Runtime Interface (CRI), which is gRPC over a Unix socket.
  stores: The volumes of pods and its own certificates, under `/var/lib/kubelet`. After a restart, it asks the API server what should run, and the runtime what does run.
  ports:
    "10250": The kubelet's API, over HTTPS, for logs, `exec` and metrics.
    "10248": Health checks, on localhost only.
  flags_note: These are fields of the KubeletConfiguration file that `--config` names. The flags for the same settings are deprecated.
  flags:
    - {name: containerRuntimeEndpoint, default: "unix:///run/containerd/containerd.sock", about: The socket of the container runtime.}
    - {name: maxPods, default: "110", about: How many pods the node accepts.}
    - {name: nodeStatusUpdateFrequency, default: 10s, about: "How often the node's status is computed. It is written when it changes, or after 5 minutes."}
    - {name: syncFrequency, default: 1m, about: "How often each pod is checked without an event. This also refreshes mounted ConfigMaps."}
    - {name: evictionHard, default: "memory.available: 100Mi", about: "The thresholds below which pods are evicted. There are also defaults for disk space and inodes. If you set one threshold, the others become 0, unless `mergeDefaultEvictionSettings` is true."}
    - {name: staticPodPath, about: "A folder of pods to run without the API server. kubeadm starts the control plane from `/etc/kubernetes/manifests`."}
  stops:
    - Starting, restarting, probing and terminating the containers of its node.
    - The node's heartbeat. After 50 seconds, the node counts as unreachable, and its pods as not ready.
  continues:
    - The containers run, because they are not children of the kubelet.
  experiment:
    command: kubectl scale deployment web --replicas=5 -n shop
    watch: The new pods do not start. The old containers still run, but within a minute the control plane no longer counts any node as ready. It takes their pods out of the Services, and requests fail.
  sources: ["`pkg/kubelet` and `k8s.io/kubelet` in the source of Kubernetes 1.37.0"]
  reading:
    Kubelet Configuration: https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
    Node Status: https://kubernetes.io/docs/reference/node/node-status/

runtime:
  title: Container runtime
  program: containerd
  runs: On every node, as a service of the operating system. systemd restarts it 5 seconds after a crash. This page describes containerd; CRI-O is an alternative.
  summary: Pulls images, and starts and stops containers when the kubelet asks.
  module: 5
  lessons: ["5.2"]
  topics: Images, pod sandboxes, CRI
  related: ["0.4", "0.5", "5.4", "5.6", "5.9"]
  does:
    - Pulls images from registries and unpacks their layers.
    - Creates the sandbox of each pod, and calls a CNI plugin to give it a network and an IP address.
    - Starts containers through runc, which sets up their namespaces and cgroups. The kernel enforces the limits.
    - Writes the output of containers to log files, and reports exit codes.
  talks:
    kubelet: Calls the runtime through the Container Runtime Interface (CRI). The runtime never talks to the API server.
  stores: Images, the writable layers of containers, and their metadata, under `/var/lib/containerd`. State that does not outlast a reboot is under `/run/containerd`.
  ports:
    /run/containerd/containerd.sock: The CRI is served on this Unix socket, not on a port.
  flags_note: Except for `--config`, these are settings of the configuration file.
  flags:
    - {name: --config, default: /etc/containerd/config.toml, about: The configuration file.}
    - {name: default_runtime_name, default: runc, about: The low-level runtime for pods without a RuntimeClass.}
    - {name: snapshotter, default: overlayfs, about: How the layers of an image become a file system.}
    - {name: SystemdCgroup, default: "false", about: "Whether systemd manages the cgroups. Set it to `true` on machines with systemd."}
    - {name: conf_dir, default: /etc/cni/net.d, about: Where the configuration of the CNI plugin is.}
  stops:
    - Pulling images, and starting, restarting and stopping containers.
    - The collection of logs. A container blocks once the pipe of its output is full, which is not simulated.
    - The kubelet reports its node as not ready.
  continues:
    - The containers run, because their parent is a separate shim process.
    - The kubelet renews the node's Lease.
  experiment:
    command: kubectl scale deployment web --replicas=5 -n shop
    watch: The new pods do not start. The old containers still run, but within a minute the kubelets report their nodes as not ready.
  sources: ["`defaults` and `internal/cri/config` in the source of containerd 2.3.8", "containerd/containerd#9342"]
  reading:
    Container Runtimes: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
    Container Runtime Interface: https://kubernetes.io/docs/concepts/containers/cri/

kube-proxy:
  title: kube-proxy
  program: kube-proxy
  runs: On every node, usually as a DaemonSet. Some network plugins replace it.
  summary: Writes the rules with which the kernel of its node sends traffic for a Service to a pod.
  module: 5
  lessons: ["5.7", "5.8", "5.9", "5.10", "5.11"]
  topics: Services, DNS, the pod network
  related: ["5.3", "5.6"]
  does:
    - Turns Services and their ready endpoints into iptables or nftables rules.
    - Updates the rules when a pod becomes ready, stops being ready, or is deleted.
    - It forwards no packets itself. The kernel picks a pod for each new connection, and rewrites the destination address.
    - It does not resolve names or enforce NetworkPolicies. CoreDNS and the network plugin do that.
  talks:
    api-server: kube-proxy watches Services, EndpointSlices, ServiceCIDRs and its own Node. The kube-proxies of different nodes never talk to each other.
  stores: Nothing on disk. The rules are in the kernel, where they outlast the process, but not a reboot.
  ports:
    "10256": Health checks, which load balancers use.
    "10249": Metrics, on localhost only.
  flags_note: These flags are ignored if `--config` names a KubeProxyConfiguration file, as it does with kubeadm. The file has the same settings.
  flags:
    - {name: --proxy-mode, default: iptables, about: "How the rules are written on Linux: `iptables`, `nftables` or the deprecated `ipvs`. The default is planned to become `nftables` in 1.40."}
    - {name: --iptables-min-sync-period, default: 1s, about: The shortest time between two updates of the rules.}
    - {name: --iptables-sync-period, default: 30s, about: How often it checks and cleans up the rules without a change.}
    - {name: --conntrack-max-per-core, default: "32768", about: "How many connections the kernel tracks, for each CPU core."}
  stops:
    - Updates of the node's rules. New pods get no traffic from this node, and deleted pods still do.
  continues:
    - The existing rules work, as long as their pods do.
    - The node stays ready, so `kubectl get nodes` shows no problem.
  experiment:
    command: kubectl rollout restart deployment web -n shop
    watch: The new pods become ready, but the rules still point to the old ones. Requests fail until kube-proxy runs again.
  sources: ["`cmd/kube-proxy` and `pkg/proxy` in the source of Kubernetes 1.37.0"]
  reading:
    kube-proxy: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-proxy/
    Virtual IPs and Service Proxies: https://kubernetes.io/docs/reference/networking/virtual-ips/
