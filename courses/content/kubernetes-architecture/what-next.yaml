# What learners can do after the course. "lessons" teach a topic. A task in ../practice/ names its topic as "objective".
# "left" is what neither covers. A topic without lessons and tasks is not in the course.
exams:
  - name: CKA
    title: Certified Kubernetes Administrator
    source:
      "CNCF: CKA Exam Curriculum 1.35, 3 March 2026 (CC BY 4.0)": https://github.com/cncf/curriculum/blob/master/CKA_Curriculum_v1.35.pdf
    domains:
      - title: Troubleshooting
        percent: 30
        topics:
          - topic: Troubleshoot clusters and nodes
            lessons: ["5.1", "5.2", "6.1", "8.5"]
            reading:
              Troubleshooting Clusters: https://kubernetes.io/docs/tasks/debug/debug-cluster/
              Debugging Kubernetes nodes with crictl: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
          - topic: Troubleshoot cluster components
            lessons: ["1.1", "1.6", "2.3", "3.1", "4.1", "7.1", "8.6", "8.7", "9.3", "9.4"]
            reading:
              Troubleshooting kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
          - topic: Monitor cluster and application resource usage
            lessons: ["3.2", "5.4", "8.3"]
            left: Install the Metrics Server, without which `kubectl top` has no numbers.
            reading:
              Resource metrics pipeline: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/
          - topic: Manage and evaluate container output streams
            lessons: ["0.5", "4.2"]
          - topic: Troubleshoot services and networking
            lessons: ["5.7", "5.8", "5.9", "8.1", "8.2"]
      - title: Cluster Architecture, Installation and Configuration
        percent: 25
        topics:
          - topic: Manage role based access control (RBAC)
            lessons: ["1.2"]
            reading:
              Using RBAC Authorization: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
          - topic: Prepare underlying infrastructure for installing a Kubernetes cluster
            lessons: ["9.1", "9.2"]
            left: Swap, kernel modules, firewalls, and installing a container runtime.
            reading:
              Installing kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
          - topic: Create and manage Kubernetes clusters using kubeadm
            lessons: ["9.2", "9.4"]
            reading:
              Creating a cluster with kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
          - topic: Manage the lifecycle of Kubernetes clusters
            lessons: ["2.4", "6.4", "8.6", "9.5"]
            reading:
              Upgrading kubeadm clusters: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
          - topic: Implement and configure a highly-available control plane
            lessons: ["2.2", "2.3", "7.1", "7.2", "7.3", "7.4"]
            left: Set up the load balancer, and an etcd on separate machines.
            reading:
              Creating Highly Available Clusters with kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
          - topic: Use Helm and Kustomize to install cluster components
            left: Helm. The terminal does not have it. Your own `helm` works with a sandbox, through "Connect kubectl".
            reading:
              Helm, Quickstart Guide: https://helm.sh/docs/intro/quickstart/
              Declarative Management Using Kustomize: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
          - topic: Understand extension interfaces (CNI, CSI, CRI, etc.)
            lessons: ["5.2", "5.9", "6.3", "9.2"]
            left: Install a CSI driver, and a network plugin other than kindnet.
            reading:
              Compute, Storage, and Networking Extensions: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/
          - topic: Understand CRDs, install and configure operators
            lessons: ["4.5", "4.7"]
            left: Install and configure a real operator, such as cert-manager.
            reading:
              Operator pattern: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
              Custom Resources: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
      - title: Servicing and Networking
        percent: 20
        topics:
          - topic: Understand connectivity between Pods
            lessons: ["5.7", "5.9", "8.1"]
            reading:
              Cluster Networking: https://kubernetes.io/docs/concepts/cluster-administration/networking/
          - topic: Define and enforce Network Policies
            lessons: ["5.11", "8.1"]
            reading:
              Declare Network Policy: https://kubernetes.io/docs/tasks/administer-cluster/declare-network-policy/
          - topic: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
            lessons: ["5.7", "5.10"]
            reading:
              Service: https://kubernetes.io/docs/concepts/services-networking/service/
          - topic: Use the Gateway API to manage Ingress traffic
            lessons: ["5.10"]
            left: Install a Gateway controller, and set up TLS.
            reading:
              Gateway API: https://kubernetes.io/docs/concepts/services-networking/gateway/
          - topic: Know how to use Ingress controllers and Ingress resources
            left: Install an ingress controller, and set up TLS.
            reading:
              Ingress: https://kubernetes.io/docs/concepts/services-networking/ingress/
          - topic: Understand and use CoreDNS
            lessons: ["5.8", "8.1", "8.8"]
            reading:
              Customizing DNS Service: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
      - title: Workloads and Scheduling
        percent: 15
        topics:
          - topic: Understand application deployments and how to perform rolling update and rollbacks
            lessons: ["0.3", "0.4", "5.6"]
          - topic: Use ConfigMaps and Secrets to configure applications
            lessons: ["5.5"]
          - topic: Configure workload autoscaling
            lessons: ["4.6"]
            reading:
              HorizontalPodAutoscaler Walkthrough: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
          - topic: Understand the primitives used to create robust, self-healing, application deployments
            lessons: ["0.1", "4.1", "4.3", "4.4", "5.3"]
          - topic: Configure Pod admission and scheduling (limits, node affinity, etc.)
            lessons: ["1.3", "1.5", "3.2", "3.3", "3.4", "5.4"]
            reading:
              Assigning Pods to Nodes: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
      - title: Storage
        percent: 10
        topics:
          - topic: Implement storage classes and dynamic volume provisioning
            lessons: ["6.3"]
            reading:
              Storage Classes: https://kubernetes.io/docs/concepts/storage/storage-classes/
          - topic: Configure volume types, access modes and reclaim policies
            reading:
              Persistent Volumes: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
          - topic: Manage persistent volumes and persistent volume claims
            lessons: ["4.4", "6.3"]
  - name: CKAD
    title: Certified Kubernetes Application Developer
    source:
      "CNCF: CKAD Exam Curriculum 1.35, 25 February 2026 (CC BY 4.0)": https://github.com/cncf/curriculum/blob/master/CKAD_Curriculum_v1.35.pdf
    domains:
      - title: Application Environment, Configuration and Security
        percent: 25
        topics:
          - topic: Discover and use resources that extend Kubernetes (CRD, Operators)
            lessons: ["4.5", "4.7"]
            left: Install and configure a real operator, such as cert-manager.
            reading:
              Operator pattern: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
          - topic: Understand authentication, authorization and admission control
            lessons: ["1.2", "1.5", "8.4", "9.4"]
          - topic: Understand requests, limits, quotas
            lessons: ["1.3", "3.2", "5.4", "8.3"]
          - topic: Define resource requirements
            lessons: ["3.2", "5.4"]
          - topic: Understand ConfigMaps
            lessons: ["5.5"]
          - topic: Create & consume Secrets
            lessons: ["5.5"]
          - topic: Understand ServiceAccounts
            lessons: ["1.2"]
          - topic: Understand Application Security (SecurityContexts, Capabilities, etc.)
            reading:
              Configure a Security Context: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
      - title: Application Design and Build
        percent: 20
        topics:
          - topic: Define, build and modify container images
            reading:
              Images: https://kubernetes.io/docs/concepts/containers/images/
              Dockerfile reference: https://docs.docker.com/reference/dockerfile/
          - topic: Choose and use the right workload resource (Deployment, DaemonSet, CronJob, etc.)
            lessons: ["0.1", "4.2", "4.3", "4.4"]
          - topic: Understand multi-container Pod design patterns (e.g. sidecar, init and others)
            reading:
              Init Containers: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
              Sidecar Containers: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
          - topic: Utilize persistent and ephemeral volumes
            lessons: ["4.4", "5.5", "6.3"]
            reading:
              Volumes: https://kubernetes.io/docs/concepts/storage/volumes/
      - title: Application Deployment
        percent: 20
        topics:
          - topic: Use Kubernetes primitives to implement common deployment strategies (e.g. blue/green or canary)
            reading:
              Canary deployments: https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments
          - topic: Understand Deployments and how to perform rolling updates
            lessons: ["0.3", "0.4", "5.6"]
          - topic: Use the Helm package manager to deploy existing packages
            left: All of it. The terminal has no Helm. Your own `helm` works with a sandbox, through "Connect kubectl".
            reading:
              Helm, Quickstart Guide: https://helm.sh/docs/intro/quickstart/
          - topic: Kustomize
            reading:
              Declarative Management Using Kustomize: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
      - title: Services and Networking
        percent: 20
        topics:
          - topic: Demonstrate basic understanding of NetworkPolicies
            lessons: ["5.11", "8.1"]
            reading:
              Declare Network Policy: https://kubernetes.io/docs/tasks/administer-cluster/declare-network-policy/
          - topic: Provide and troubleshoot access to applications via services
            lessons: ["5.7", "5.8", "5.10", "8.2"]
          - topic: Use Ingress rules to expose applications
            left: Set up TLS.
            reading:
              Ingress: https://kubernetes.io/docs/concepts/services-networking/ingress/
      - title: Application Observability and Maintenance
        percent: 15
        topics:
          - topic: Understand API deprecations
            reading:
              Deprecated API Migration Guide: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
          - topic: Implement probes and health checks
            lessons: ["5.3", "8.2"]
          - topic: Use built-in CLI tools to monitor Kubernetes applications
            lessons: ["3.2", "5.4"]
          - topic: Utilize container logs
            lessons: ["0.5", "4.2"]
          - topic: Debugging in Kubernetes
            lessons: ["0.4", "0.5", "3.2", "5.4", "8.2"]
besides:
  - "**Speed.** Each exam has 15 to 20 tasks and takes two hours. There are no multiple-choice questions: you work on real machines, on the command line."
  - "**Manifests without typing them.** Let `kubectl create` write the first version (`--dry-run=client -o yaml`), and look up fields with `kubectl explain`."
  - "**An editor in the terminal**, and the usual Linux commands: services, logs, files, `ssh`."
  - "**The documentation.** During the exam, you may read the Kubernetes and Helm documentation. For the CKA, you may also read the Gateway API documentation. Practise finding a page quickly."
  - "**The current version.** The exams move to a new version of Kubernetes 4 to 8 weeks after its release."
sources:
  "Important Instructions: CKA and CKAD": https://docs.linuxfoundation.org/tc-docs/certification/tips-cka-and-ckad
  Resources Allowed: https://docs.linuxfoundation.org/tc-docs/certification/certification-resources-allowed
  Frequently Asked Questions: https://docs.linuxfoundation.org/tc-docs/certification/faq-cka-ckad-cks
projects:
  - title: Repeat the long wait on a real cluster
    about: >-
      kind runs each node of a cluster as a container on your computer. Stop one of them, write down what happens and when, and compare your notes with the lesson.
    first: "Save the example with three workers from kind's configuration page as `config.yaml`, and type `kind create cluster --config=config.yaml`. Later, `docker stop kind-worker` cuts the power."
    lessons: ["5.1", "6.1"]
    reading:
      kind, Quick Start: https://kind.sigs.k8s.io/docs/user/quick-start/
      kind, Configuration: https://kind.sigs.k8s.io/docs/user/configuration/
  - title: Install a cluster, and upgrade it
    about: >-
      Two virtual machines are enough. You meet what the simulated machines leave out: firewalls and a choice of network plugins.
      Install the second-newest version, so that you can upgrade.
    first: Create two Linux machines with 2 CPUs and 2 GB of memory each, and install a container runtime and `kubeadm` on both.
    lessons: ["6.4", "9.2", "9.5"]
    reading:
      Installing kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
      Upgrading kubeadm clusters: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
  - title: Lose a cluster, and bring it back
    about: Save etcd, delete a namespace, and restore it. Measure how long that takes, and write down each step for a bad day.
    first: On the control plane of your own cluster, save a snapshot with `etcdctl snapshot save`. The linked page says which certificates the command needs.
    lessons: ["2.1", "2.4"]
    reading:
      Operating etcd clusters for Kubernetes: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  - title: Let an application grow with its load
    about: A HorizontalPodAutoscaler adds pods when there are many visitors, and removes them later. Find out how long each step takes.
    first: Install the Metrics Server, and wait until `kubectl top pods` shows numbers.
    lessons: ["3.2", "4.6", "5.4"]
    reading:
      HorizontalPodAutoscaler Walkthrough: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
      Metrics Server: https://github.com/kubernetes-sigs/metrics-server
  - title: Publish a program of your own
    about: >-
      Put something that you wrote into an image, run it with probes, requests and limits, and let visitors in through a
      Gateway. Then release a second version without losing a request.
    first: Write a Dockerfile for it, and load the image into your cluster with `kind load docker-image`.
    lessons: ["0.3", "5.3", "5.5", "5.6"]
    reading:
      Dockerfile reference: https://docs.docker.com/reference/dockerfile/
      Gateway API: https://kubernetes.io/docs/concepts/services-networking/gateway/
  - title: Write a controller
    about: Define a kind of your own, and write the loop that reconciles it. You know the pattern from every module of this course.
    first: Type `kubebuilder init --domain my.domain --repo my.domain/guestbook` in an empty folder, and follow the Quick Start.
    lessons: ["1.4", "4.1", "4.5", "4.7"]
    reading:
      The Kubebuilder Book, Quick Start: https://book.kubebuilder.io/quick-start.html
      Operator pattern: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
