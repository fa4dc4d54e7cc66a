# What learners can do after the course. "lessons" teach a topic, and "left" is what they do not teach. A topic without
# lessons is not in the course.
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
            left: Read the logs of a machine with `journalctl` and `crictl`.
            reading:
              Troubleshooting Clusters: https://kubernetes.io/docs/tasks/debug/debug-cluster/
              Debugging Kubernetes nodes with crictl: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/
          - topic: Troubleshoot cluster components
            lessons: ["1.1", "2.3", "3.1", "4.1", "7.1", "8.6", "8.7"]
            left: Find and repair the manifests from which kubeadm starts the control plane.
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
            lessons: ["5.7", "5.8", "8.1", "8.2"]
      - title: Cluster Architecture, Installation and Configuration
        percent: 25
        topics:
          - topic: Manage role based access control (RBAC)
            lessons: ["1.2"]
            left: Rights in all namespaces, with ClusterRoles.
            reading:
              Using RBAC Authorization: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
          - topic: Prepare underlying infrastructure for installing a Kubernetes cluster
            reading:
              Installing kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
          - topic: Create and manage Kubernetes clusters using kubeadm
            reading:
              Creating a cluster with kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
          - topic: Manage the lifecycle of Kubernetes clusters
            lessons: ["2.4", "6.4", "8.6"]
            left: Upgrade a cluster to the next version.
            reading:
              Upgrading kubeadm clusters: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
          - topic: Implement and configure a highly-available control plane
            lessons: ["2.2", "2.3", "7.1", "7.2", "7.3", "7.4"]
            left: Set one up yourself.
            reading:
              Creating Highly Available Clusters with kubeadm: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
          - topic: Use Helm and Kustomize to install cluster components
            reading:
              Helm, Quickstart Guide: https://helm.sh/docs/intro/quickstart/
              Declarative Management Using Kustomize: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
          - topic: Understand extension interfaces (CNI, CSI, CRI, etc.)
            lessons: ["5.2"]
            left: CNI and CSI, the interfaces for networks and for storage.
            reading:
              Compute, Storage, and Networking Extensions: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/
          - topic: Understand CRDs, install and configure operators
            exercise: own-kind
            lessons: ["4.5"]
            left: Install an operator, and define a kind of your own.
            reading:
              Operator pattern: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
              Custom Resources: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
      - title: Servicing and Networking
        percent: 20
        topics:
          - topic: Understand connectivity between Pods
            lessons: ["5.7", "8.1"]
            left: How a network plugin connects pods on different nodes.
            reading:
              Cluster Networking: https://kubernetes.io/docs/concepts/cluster-administration/networking/
          - topic: Define and enforce Network Policies
            exercise: network-policy
            lessons: ["8.1"]
            left: Rules for incoming traffic.
            reading:
              Declare Network Policy: https://kubernetes.io/docs/tasks/administer-cluster/declare-network-policy/
          - topic: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
            lessons: ["5.7"]
            left: Use NodePort and LoadBalancer Services.
            reading:
              Service: https://kubernetes.io/docs/concepts/services-networking/service/
          - topic: Use the Gateway API to manage Ingress traffic
            reading:
              Gateway API: https://kubernetes.io/docs/concepts/services-networking/gateway/
          - topic: Know how to use Ingress controllers and Ingress resources
            exercise: ingress
            reading:
              Ingress: https://kubernetes.io/docs/concepts/services-networking/ingress/
          - topic: Understand and use CoreDNS
            lessons: ["5.8", "8.1", "8.8"]
            left: Change the configuration of CoreDNS.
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
            exercise: autoscaler
            reading:
              HorizontalPodAutoscaler Walkthrough: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
          - topic: Understand the primitives used to create robust, self-healing, application deployments
            lessons: ["0.1", "4.1", "4.3", "4.4", "5.3"]
          - topic: Configure Pod admission and scheduling (limits, node affinity, etc.)
            lessons: ["1.3", "3.2", "3.3", "3.4", "5.4"]
            left: Affinity to nodes and between pods.
            reading:
              Assigning Pods to Nodes: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
      - title: Storage
        percent: 10
        topics:
          - topic: Implement storage classes and dynamic volume provisioning
            lessons: ["6.3"]
            left: Write a StorageClass.
            reading:
              Storage Classes: https://kubernetes.io/docs/concepts/storage/storage-classes/
          - topic: Configure volume types, access modes and reclaim policies
            exercise: claim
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
            exercise: own-kind
            lessons: ["4.5"]
            left: Install an operator and use its kinds.
            reading:
              Operator pattern: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
          - topic: Understand authentication, authorization and admission control
            lessons: ["1.2", "8.4"]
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
            exercise: security-context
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
            exercise: init-container
            reading:
              Init Containers: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
              Sidecar Containers: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
          - topic: Utilize persistent and ephemeral volumes
            exercise: claim
            lessons: ["4.4", "5.5", "6.3"]
            left: Volumes that are deleted with their pod, such as `emptyDir`.
            reading:
              Volumes: https://kubernetes.io/docs/concepts/storage/volumes/
      - title: Application Deployment
        percent: 20
        topics:
          - topic: Use Kubernetes primitives to implement common deployment strategies (e.g. blue/green or canary)
            exercise: canary
            reading:
              Canary deployments: https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments
          - topic: Understand Deployments and how to perform rolling updates
            lessons: ["0.3", "0.4", "5.6"]
          - topic: Use the Helm package manager to deploy existing packages
            reading:
              Helm, Quickstart Guide: https://helm.sh/docs/intro/quickstart/
          - topic: Kustomize
            reading:
              Declarative Management Using Kustomize: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
      - title: Services and Networking
        percent: 20
        topics:
          - topic: Demonstrate basic understanding of NetworkPolicies
            exercise: network-policy
            lessons: ["8.1"]
            left: Rules for incoming traffic.
            reading:
              Declare Network Policy: https://kubernetes.io/docs/tasks/administer-cluster/declare-network-policy/
          - topic: Provide and troubleshoot access to applications via services
            lessons: ["5.7", "5.8", "8.2"]
          - topic: Use Ingress rules to expose applications
            exercise: ingress
            reading:
              Ingress: https://kubernetes.io/docs/concepts/services-networking/ingress/
      - title: Application Observability and Maintenance
        percent: 15
        topics:
          - topic: Understand API deprecations
            exercise: old-version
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
# For the terminal of a sandbox. `tests/courses/catalogue/test_exercises.py` types them, and looks for `shows`.
exercises:
  - name: init-container
    title: One container prepares the work of another
    about: >-
      An init container writes a page into a volume of the pod, and ends. Then the web server starts and serves it. Such a volume, an `emptyDir`, is deleted with its pod.
    shows: "Sale on Friday"
    lines: |
      kubectl apply -n shop -f - <<'EOF'
      apiVersion: v1
      kind: Pod
      metadata:
        name: news
      spec:
        volumes:
          - name: pages
            emptyDir: {}
        initContainers:
          - name: write
            image: busybox
            command: [sh, -c, "sleep 10; echo Sale on Friday > /pages/index.html"]
            volumeMounts:
              - {name: pages, mountPath: /pages}
        containers:
          - name: web
            image: nginx
            volumeMounts:
              - {name: pages, mountPath: /usr/share/nginx/html}
      EOF
      kubectl get pod news -n shop
      kubectl wait pod/news --for=condition=Ready -n shop
      kubectl exec news -c web -n shop -- curl -s http://localhost
  - name: claim
    title: Notes that outlive their pod
    about: >-
      A Deployment can use a disk, too. Its strategy is `Recreate`, so that the old pod lets go of the disk before the new one starts.
    shows: "still here"
    lines: |
      kubectl apply -n shop -f - <<'EOF'
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: diary
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: diary
      spec:
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: diary}
        template:
          metadata:
            labels: {app: diary}
          spec:
            containers:
              - name: diary
                image: nginx
                volumeMounts:
                  - {name: notes, mountPath: /notes}
            volumes:
              - name: notes
                persistentVolumeClaim: {claimName: diary}
      EOF
      kubectl rollout status deployment/diary -n shop
      kubectl exec deploy/diary -n shop -- sh -c "echo still here > /notes/today"
      kubectl rollout restart deployment/diary -n shop
      kubectl rollout status deployment/diary -n shop
      kubectl exec deploy/diary -n shop -- cat /notes/today
  - name: security-context
    title: A pod with few privileges
    about: >-
      The namespace accepts only pods with restricted privileges. The first pod is refused, and the error names each missing field. The second pod has them all.
    shows: "uid=1000"
    lines: |
      kubectl create namespace careful
      kubectl label namespace careful pod-security.kubernetes.io/enforce=restricted
      kubectl run careless --image=busybox -n careful -- sleep 3600
      kubectl apply -n careful -f - <<'EOF'
      apiVersion: v1
      kind: Pod
      metadata:
        name: careful
      spec:
        securityContext:
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile: {type: RuntimeDefault}
        containers:
          - name: main
            image: busybox
            command: [sleep, "3600"]
            securityContext:
              allowPrivilegeEscalation: false
              capabilities: {drop: [ALL]}
      EOF
      kubectl wait pod/careful --for=condition=Ready -n careful
      kubectl exec careful -n careful -- id
  - name: network-policy
    title: A database for one program
    about: >-
      Only the pods of `api` may reach the database. A request from `api` gets an answer, but a request from `web` does not.
    shows: "Connection timed out"
    lines: |
      kubectl apply -n shop -f - <<'EOF'
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: db-only-for-api
      spec:
        podSelector:
          matchLabels: {app: db}
        ingress:
          - from:
              - podSelector:
                  matchLabels: {app: api}
      EOF
      kubectl exec deploy/api -n shop -- curl -sS -m 3 http://db:5432
      kubectl exec deploy/web -n shop -- curl -sS -m 3 http://db:5432
  - name: ingress
    title: One address for several Services
    about: >-
      An Ingress is a set of rules, and an ingress controller such as Traefik follows them. Requests for another host match no rule. On a real cluster, a controller comes with a manifest of its own, because it needs rights, too.
    shows: "404 page not found"
    lines: |
      kubectl create deployment edge --image=traefik --port=80 -n shop
      kubectl expose deployment edge -n shop
      kubectl create ingress shop --rule="shop.example.com/api*=api:80" --rule="shop.example.com/*=web:80" -n shop
      kubectl rollout status deployment/edge -n shop
      sleep 3
      kubectl describe ingress shop -n shop
      kubectl exec deploy/web -n shop -- curl -sS -H "Host: shop.example.com" http://edge/api
      kubectl exec deploy/web -n shop -- curl -sS -H "Host: other.example.com" http://edge/
  - name: canary
    title: A new version for a few visitors
    about: >-
      The Service `web` finds its pods by the label `app`. So one pod of version 2 gets every fourth request. Then a change of the selector sends all visitors to that pod at once, and another change sends them back.
    shows: "track=canary"
    lines: |
      kubectl apply -n shop -f - <<'EOF'
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web-canary
      spec:
        replicas: 1
        selector:
          matchLabels: {app: web, track: canary}
        template:
          metadata:
            labels: {app: web, track: canary}
          spec:
            containers:
              - name: web
                image: shop/web:2.0
                readinessProbe:
                  httpGet: {path: /healthy, port: 8080}
      EOF
      kubectl rollout status deployment/web-canary -n shop
      kubectl get pods -l app=web -L track -n shop
      kubectl set selector service/web app=web,track=canary -n shop
      sleep 3
      kubectl describe service web -n shop
      kubectl set selector service/web app=web -n shop
  - name: autoscaler
    title: More pods while there is more work
    about: >-
      This program always uses a whole CPU, but requests only a fifth of one. The HorizontalPodAutoscaler adds pods up to its maximum. Watch it for 90 s.
    shows: "New size: 4"
    lines: |
      kubectl create deployment sum --image=polinux/stress -- stress --cpu 1
      kubectl set resources deployment/sum --requests=cpu=200m
      kubectl autoscale deployment sum --min=1 --max=4 --cpu=50%
      sleep 90
      kubectl get hpa sum
      kubectl describe hpa sum
  - name: old-version
    title: A manifest from an old book
    about: >-
      Its `apiVersion` has been removed from Kubernetes. `kubectl explain` shows the current one.
    shows: "poddisruptionbudget.policy/web created"
    lines: |
      cat > budget.yaml <<'EOF'
      apiVersion: policy/v1beta1
      kind: PodDisruptionBudget
      metadata:
        name: web
      spec:
        minAvailable: 2
        selector:
          matchLabels: {app: web}
      EOF
      kubectl apply -n shop -f budget.yaml
      kubectl explain poddisruptionbudget | head -3
      sed -i s/v1beta1/v1/ budget.yaml
      kubectl apply -n shop -f budget.yaml
  - name: own-kind
    title: A kind of your own
    about: >-
      A CustomResourceDefinition adds the kind `Coupon`. The API server checks each coupon, and refuses one with 80 percent. Correct it, and list your coupons.
    shows: "should be less than or equal to 50"
    lines: |
      kubectl apply -f - <<'EOF'
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: coupons.shop.example.com
      spec:
        group: shop.example.com
        scope: Namespaced
        names: {plural: coupons, singular: coupon, kind: Coupon}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      percent: {type: integer, maximum: 50}
      EOF
      kubectl wait crd/coupons.shop.example.com --for=condition=Established
      kubectl apply -n shop -f - <<'EOF'
      apiVersion: shop.example.com/v1
      kind: Coupon
      metadata:
        name: summer
      spec:
        percent: 80
      EOF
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
      Two virtual machines are enough. You see the files, services and certificates behind the picture in the lessons.
      Install the second-newest version, so that you can upgrade.
    first: Create two Linux machines with 2 CPUs and 2 GB of memory each, and install a container runtime and `kubeadm` on both.
    lessons: ["0.2", "6.4", "7.1"]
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
    lessons: ["0.1", "3.2", "5.4"]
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
    lessons: ["0.1", "4.1", "4.5"]
    reading:
      The Kubebuilder Book, Quick Start: https://book.kubebuilder.io/quick-start.html
      Operator pattern: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
