# For the search: common questions that no lesson covers. All others are in the front matter of their lessons.
questions:
  - ask:
      - What is Helm?
      - What is a Helm chart?
      - How do I install software with a package manager?
    answer: >-
      Helm is a package manager for Kubernetes. A chart is a set of templates for manifests, which Helm fills in with your
      values and installs as one release.
    reading:
      Helm, Quickstart Guide: https://helm.sh/docs/intro/quickstart/
  - ask:
      - What is Kustomize?
      - What is the difference between Helm and Kustomize?
    answer: >-
      Kustomize adapts plain manifests with patches, for instance for each environment, and is built into `kubectl apply -k`.
      Helm fills in templates instead.
    reading:
      Declarative Management Using Kustomize: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  - ask:
      - How do I run Kubernetes locally on my laptop?
      - What are minikube, kind, k3s and Docker Desktop?
      - How do I install kubectl on Windows, Mac or Linux?
      - Why is the kubectl command not found?
      - Where can I try or practice Kubernetes?
    answer: >-
      kind, minikube and Docker Desktop run a small cluster on your own computer, and k3s is a lightweight distribution for
      Linux. kubectl is a separate program, which you may have to install too. For this course you need none of them: its
      clusters are simulated.
    reading:
      Install Tools: https://kubernetes.io/docs/tasks/tools/
  - ask:
      - What are EKS, GKE and AKS?
      - What is managed Kubernetes in the cloud, on AWS, Google or Azure?
      - How much does Kubernetes cost, and is it free?
      - Should I host a cluster myself?
    answer: >-
      Kubernetes itself is free, and you pay for the machines. With a managed service such as EKS, GKE or AKS, a cloud
      provider runs the control plane for you, often for a fee.
    reading:
      Turnkey Cloud Solutions: https://kubernetes.io/docs/setup/production-environment/turnkey-solutions/
  - ask:
      - How do I set up HTTPS?
      - How do I get a TLS certificate for my website?
      - What are cert-manager and Let's Encrypt?
    answer: >-
      Store the certificate in a Secret, and name that in your Ingress or Gateway. The add-on cert-manager can obtain and
      renew it, for instance from Let's Encrypt.
    reading:
      Ingress, TLS: https://kubernetes.io/docs/concepts/services-networking/ingress/#tls
  - ask:
      - How do I monitor my app or cluster?
      - What are Prometheus and Grafana?
      - How do I get metrics and alerts?
    answer: >-
      Kubernetes keeps no history of metrics, and sends no alerts. Most teams install Prometheus to collect metrics and raise
      alerts, and Grafana to draw them.
    reading:
      Tools for Monitoring Resources: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/
  - ask:
      - How do I collect the logs of all pods in one central place?
      - Where are logs stored?
      - What happens to the logs when a pod is deleted?
    answer: >-
      Logs are files on each node, and are removed with their pod. To keep them, run a collector on every node that sends them
      to a store such as Loki or Elasticsearch.
    reading:
      Logging Architecture: https://kubernetes.io/docs/concepts/cluster-administration/logging/
  - ask:
      - How do I deploy from a CI/CD pipeline, such as GitHub Actions or Jenkins?
      - What are GitOps, Argo CD and Flux?
    answer: >-
      A pipeline builds and pushes an image, and then applies manifests that name its tag. With GitOps, a controller such as
      Argo CD or Flux applies them from a Git repository instead.
    reading:
      OpenGitOps: https://opengitops.dev/
  - ask:
      - What is a service mesh?
      - What are Istio and Linkerd?
    answer: >-
      A service mesh is an add-on that sends the traffic between pods through proxies, to add encryption, retries and metrics.
      You do not need one to begin.
  - ask:
      - How do I build an image?
      - How do I write a Dockerfile?
    answer: >-
      Kubernetes does not build images. Build yours with Docker as before, push it to a registry, and name it in a Deployment.
    reading:
      Dockerfile reference: https://docs.docker.com/reference/dockerfile/
  - ask:
      - What is the difference between Kubernetes and Docker Swarm?
      - What are alternatives to Kubernetes, such as Nomad or OpenShift?
    answer: >-
      Docker Swarm and Nomad also run containers on several machines. They are simpler, and have fewer add-ons. OpenShift is a
      product that is built on Kubernetes.
  - ask:
      - Is there a dashboard or graphical UI?
      - What are Lens, Headlamp and k9s?
    answer: >-
      Kubernetes comes without one. Headlamp, Lens and k9s are separate programs that show the same objects as kubectl.
  - ask:
      - How do I copy files to or from a pod?
      - What is the equivalent of docker cp?
    answer: >-
      Run `kubectl cp POD:PATH LOCAL_PATH`, or the other way round. The image has to contain `tar`.
    reading:
      kubectl cp: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_cp/
  - ask:
      - How do I mount a local folder from the host?
      - What replaces a bind mount?
      - What are hostPath and emptyDir?
      - How do I share a folder of my computer with a pod?
    answer: >-
      A `hostPath` volume mounts a folder of the node, so a pod on another node sees other files. An `emptyDir` is scratch
      space that lasts as long as its pod. For data that must stay, use a PersistentVolumeClaim.
    reading:
      Volumes: https://kubernetes.io/docs/concepts/storage/volumes/
  - ask:
      - How do I run a container as a non-root user?
      - What is a security context?
    answer: >-
      Set `runAsUser` and `runAsNonRoot: true` in the `securityContext` of the pod or the container.
    reading:
      Configure a Security Context: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  - ask:
      - What is a canary or blue-green deployment?
      - How do I run two versions of my app at the same time?
    answer: >-
      A canary gives a new version a small share of the requests first. Blue-green runs both versions, and switches all
      requests at once. You can build either from two Deployments and one Service.
    reading:
      Canary deployments: https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments
  - ask:
      - How do I override the command or entrypoint of an image?
      - How do I pass arguments to a container?
    answer: >-
      In the container's spec, `command` replaces the image's `ENTRYPOINT`, and `args` replaces its `CMD`.
    reading:
      Define a Command and Arguments for a Container: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/
  - ask: How do I use a GPU?
    answer: >-
      Install the vendor's driver and device plugin on the nodes. A container then asks for a GPU in its limits, such as
      `nvidia.com/gpu: 1`.
    reading:
      Schedule GPUs: https://kubernetes.io/docs/tasks/manage-gpus/scheduling-gpus/
  - ask: What is the difference between a container and a virtual machine?
    answer: >-
      A virtual machine has its own kernel. A container is a group of isolated processes that share the kernel of their
      machine. The nodes of a cluster are often virtual machines.
  - ask:
      - What are annotations?
      - What is the difference between labels and annotations?
    answer: >-
      An annotation is a note on an object, for people or tools. Unlike a label, it cannot be used to select objects.
  - ask: What is the difference between an image and a container?
    answer: >-
      An image is a package of files. A container is a running program that was started from an image. Kubernetes uses the
      same images as Docker.
