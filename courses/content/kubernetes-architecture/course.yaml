# How a cluster decides, works and heals, one component at a time. A module is listed here once it has a lesson.
title: Kubernetes architecture
modules:
  - folder: 00-the-loop    # Ship an application, change it, repair it.
    title: First steps
    icon: footprints
    topics: Desired state, rollouts, image pulls, restarts
  - folder: 01-api-server    # The only way to the objects, and the checks on it.
    title: API server
  - folder: 02-etcd    # Three copies of all objects, and how they agree.
    title: etcd
  - folder: 03-scheduler    # How a pod gets its node.
    title: Scheduler
  - folder: 04-controllers    # Many loops that never call each other.
    title: Controllers
  - folder: 05-worker-node    # Kubelet, runtime and kube-proxy, the hands of the cluster.
    title: Worker node
  - folder: 06-a-worker-dies    # How the cluster notices it, and replaces the pods.
    title: A worker dies
    icon: unplug
    topics: Eviction, volumes, drain
  - folder: 07-high-availability    # Three machines, and three ways to replace what fails.
    title: HA control plane
    icon: shield-check
    topics: Failover, Leases, zones
  - folder: 08-on-call    # The cause is hidden, and the shop loses visitors.
    title: On call
    icon: siren
    topics: Incidents with a hidden cause
  - folder: 09-build-a-cluster    # From bare machines to a cluster, and on to its next version.
    title: Build a cluster
    icon: hammer
    topics: kubeadm, certificates, upgrades
main_path: architecture
paths:
  - slug: architecture
    title: Architecture in 90 minutes
    about: Switch off each component or do its work, and see what it is for. Then a worker dies, and a control plane machine.
    lessons: ["0.0", "0.1", "1.1", "2.3", "3.1", "4.1", "5.1", "5.2", "5.7", "6.1", "7.1", "9.0"]
    ending: >-
      You know the seven components, what stops without each of them, and how a cluster repairs itself.
  - slug: go-deeper
    title: Go deeper
    about: Rollouts, access, scheduling rules, probes, the network and upgrades, component by component.
    lessons: [
      "0.3", "0.4", "0.5", "1.0", "1.2", "1.3", "1.4", "1.5", "1.6", "2.0", "2.1", "2.2", "2.4", "3.0", "3.2", "3.3",
      "3.4", "4.0", "4.2", "4.3", "4.4", "4.5", "4.6", "4.7", "5.0", "5.3", "5.4", "5.5", "5.6", "5.8", "5.9", "5.10",
      "5.11", "6.0", "6.2", "6.3", "6.4", "7.0", "7.2", "7.3", "7.4", "7.5", "9.1", "9.2", "9.3", "9.4", "9.5"
    ]
    ending: You have seen each component from the inside.
  - slug: on-call
    title: On call
    about: Something is broken, and nobody tells you why. Find the cause from evidence, and repair it.
    lessons: ["8.0", "8.1", "8.2", "8.3", "8.4", "8.5", "8.6", "8.7", "8.8", "8.9", "8.10", "8.11", "8.12"]
    ending: You can narrow down a fault, and repair it without doing harm.
  - slug: practice
    title: Practice
    about: Design challenges. Prepare a cluster for a bad day, and see how your design holds up.
    lessons: ["0.6", "1.7", "2.5", "3.5", "4.8", "5.12", "6.5", "7.6", "8.13", "9.6"]
    ending: For more, try the [practice tasks and the mock exam](/practice/).
