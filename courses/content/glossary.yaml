# One sentence for each term. It is shown at the term's first use in a lesson, and at the lesson's end.
terms:
  admission: The stage of the API server that can change or refuse a write, after authorization.
  API server: The program through which all others read and change the objects of a cluster; it checks each request and stores the result in etcd.
  back-off: A pause before the next attempt; it grows with each failure.
  binding: The write by which the scheduler assigns a pod to a node; it happens once for each pod.
  bootstrap token: A short-lived secret with which a new node asks for its first certificate.
  certificate authority: A key and its certificate; whoever trusts it accepts all certificates that it has signed.
  cgroup: A feature of the Linux kernel that limits how much CPU and memory a group of processes may use.
  cloud controller manager: The program that connects a cluster to a cloud, for instance by ordering the load balancers of Services.
  cluster: A control plane, and the machines on which it runs pods.
  CNI: The Container Network Interface, through which a container runtime has a pod connected to the network.
  ConfigMap: An object that holds settings, which pods read as variables or as files.
  container: One or more processes that are started from an image and isolated from the other processes of their machine.
  container runtime: The program on each node that downloads images, and starts and stops containers for the kubelet.
  control plane: The programs that manage a cluster, and the machines on which they run.
  control-plane machine: A machine that runs the programs that manage a cluster, and usually no applications.
  controller: A program that compares the desired state with the observed state, again and again, and acts on the difference.
  controller-manager: The program that runs most of the controllers of Kubernetes in one process.
  cordon: To close a node to new pods; the pods that already run there stay.
  CRI: The Container Runtime Interface, through which a kubelet tells the container runtime what to do.
  CronJob: An object that has a Job created at regular times.
  custom resource: An object of a kind that was added to a cluster with a CustomResourceDefinition.
  DaemonSet: An object that asks for one pod on each node.
  Deployment: An object that asks for a number of identical pods, and replaces them step by step when their template changes.
  desired state: What somebody asked for; it is written in the spec of an object.
  drain: To close a node to new pods, and to evict the pods that run there.
  endpoint: The address of one pod behind a Service.
  EndpointSlice: An object that lists the addresses of the pods behind a Service, and says which of them are ready.
  etcd: The database in which the API servers store all objects of a cluster.
  eviction: The removal of a pod from its node, for instance because of a drain, a taint or a lack of memory.
  finalizer: An entry in an object that delays its removal until a controller has cleaned up.
  FlowSchema: An object that assigns certain requests to a priority level of the API server.
  follower: A member of etcd that copies the log of the leader.
  garbage collector: The controller that deletes objects whose owner was deleted.
  Gateway: An object that asks for an entry point, from which routes lead requests to Services.
  grace period: The time that the cluster waits before it acts, for instance before it kills a program that was asked to stop.
  HorizontalPodAutoscaler: An object that has the number of replicas of a workload adjusted to a metric, such as CPU usage.
  image: The files from which a container is started, packed so that any machine can download them.
  informer: The part of a component that keeps a copy of certain objects in memory, by listing them once and then watching them.
  Ingress: An object that says which Service gets the HTTP requests for a host name and a path.
  Job: An object that asks for pods to run until their work is done.
  kube-proxy: The program on each node that writes the rules by which requests for a Service reach its pods.
  kubeadm: The command that sets up, joins and upgrades the machines of a cluster.
  kubeconfig: A file that tells a client where the API server is, how to recognise it, and how to sign in.
  kubectl: The command-line program that people use to talk to the API server.
  kubelet: The program on each node that runs the pods assigned to it, and reports their state.
  leader: Of several identical programs, the one that is currently allowed to act.
  Lease: A small object that its holder renews regularly; it shows that a node is alive, or which program leads.
  liveness probe: A regular check of a container; if it fails several times in a row, the kubelet restarts the container.
  load balancer: A server that passes each connection to one of several identical servers, and leaves out those that do not work.
  mirror pod: The Pod object with which a kubelet reports a static pod; changing it does not affect the containers.
  namespace: A part of a cluster that has its own names, rights and quotas.
  network plugin: The program that gives each pod an address and connects it to the pods on other nodes.
  NetworkPolicy: An object that isolates certain pods, and lists the connections that are still allowed.
  node: The API object that describes a machine on which pods can run.
  node affinity: Rules in a pod about the labels of the nodes on which it must run, or should run if possible.
  node controller: The controller that marks a node as Unknown when its kubelet has been silent for too long.
  node selector: A list of labels in a pod; the pod runs only on nodes that have all of them.
  object: A document that the API server stores, such as a Pod or a Service.
  observed state: What was last reported; it is written in the status of an object, and can be out of date.
  operator: A controller that manages a particular application, such as a database; it is not part of Kubernetes itself.
  owner reference: An entry in an object that names its owner; when the owner is deleted, the object is deleted, too.
  PersistentVolume: An object that describes a piece of storage that outlives pods.
  PersistentVolumeClaim: An object that asks for storage; pods use the storage by naming the claim.
  pod: The smallest thing that a cluster runs; it consists of one or a few containers that share an address and a node.
  PodDisruptionBudget: An object that limits how many pods of an application may be evicted at the same time.
  preStop hook: A command or a pause that runs before a container is asked to stop.
  priority level: A share of the requests that an API server works on at the same time, with its own queues.
  probe: A regular check by which the kubelet finds out whether a container has started, works or is ready.
  quorum: More than half of all members, counting those that are down; this many must agree to each write.
  Raft: The method by which the members of etcd elect a leader and keep the same log.
  readiness probe: A regular check of a container; while it fails, the pod gets no requests from its Services.
  reconcile: To compare the desired state of an object with its observed state, and to act on the difference.
  registry: A server from which images are downloaded, such as Docker Hub.
  replica: One of several identical pods.
  ReplicaSet: An object that asks for a number of identical pods; its controller creates missing ones and deletes surplus ones.
  resourceVersion: The version of an object, which changes with each write; the API server uses it to detect a write that is based on an old version.
  revision: The number that etcd gives to each write; there is one counter for the whole cluster.
  rollout: The step-by-step replacement of the pods of a workload after its template has changed.
  scheduler: The program that chooses a node for each pod that has none.
  Secret: An object that holds passwords or keys, which pods read as variables or as files.
  Service: An object that gives a group of pods one name and one address, which stay the same when the pods change.
  spec: The part of an object that says what is desired.
  standby: A program that runs, but acts only when it becomes the leader.
  StatefulSet: An object that asks for pods that each keep their own name and their own storage.
  static pod: A pod that a kubelet runs from a file on its own machine, without an API server.
  taint: A mark on a node that keeps away pods that do not tolerate it; some taints also evict running pods.
  Terminating: The state of an object that was deleted but has not been removed yet, for instance because its containers are still stopping.
  toleration: An entry in a pod that lets it run on nodes with a certain taint.
  version skew: The difference between the versions of components that work together.
  worker: A machine that runs the pods of applications.
# Everyday words. They are explained only where a lesson sets them in bold, because there they are technical terms.
everyday:
  condition: An entry in the status of an object, such as Ready, that is True, False or Unknown and has a reason.
  event: A message about something that a component did or could not do; it is kept for an hour.
  label: A name and a value that are attached to an object, so that others can select it.
  log: In Raft, the numbered list of changes that all members copy from the leader.
  request: The amount of CPU or memory that a pod reserves, whether it uses it or not.
  sandbox: The network and the address of a pod, which the container runtime creates before the first container.
  status: The part of an object that says what was observed.
  term: In Raft, a number that grows with each election; a term has at most one leader.
  watch: A request that stays open, so that the API server can send every change to certain objects.
