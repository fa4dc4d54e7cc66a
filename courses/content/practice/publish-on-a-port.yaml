title: Publish an application on every node
minutes: 5
exams:
  CKA:
    domain: Servicing and Networking
    objective: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
  CKAD:
    domain: Services and Networking
    objective: Provide and troubleshoot access to applications via services
lessons: ["5.7", "5.10"]
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  port: ["30180", "31500", "32020"]
setup:
  - kubectl create namespace <ns>
  - kubectl run client -n <ns> --image=busybox -- sleep 1d
  - kubectl create deployment <app> -n <ns> --image=nginxinc/nginx-unprivileged --port=8080
goal: >-
  Make the Deployment `<app>` in the namespace `<ns>` reachable in two ways. Pods in that namespace use
  `http://<app>`, and clients outside the cluster use port <port> of any worker.
done: The application is reachable from inside and outside.
checks:
  - say: A pod reaches http://<app>.
    probe: kubectl exec client -n <ns> -- wget -qO- -T 2 http://<app>
    answered_by: deployments/<ns>/<app>
  - say: Both workers answer on port <port>.
    probe: curl -sf -m 2 http://192.168.0.1:<port> && curl -sf -m 2 http://192.168.0.2:<port>
    answered_by: deployments/<ns>/<app>
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
  - harm: you replaced the pod client
    keeps: pods/<ns>/client
hints:
  - One Service of the type NodePort does both. Find out on which port the container listens.
  - >-
    `kubectl expose` cannot choose the node port. Edit the Service afterwards, or use `kubectl create service
    nodeport`.
solution:
  - kubectl create service nodeport <app> -n <ns> --tcp=80:8080 --node-port=<port>
wrong:
  - kubectl expose deployment <app> -n <ns> --type=NodePort --port=<port> --target-port=8080
explanation: >-
  `port` belongs to the cluster IP, `nodePort` to every node, and `targetPort` to the pods. The types build on each
  other: a NodePort Service has a cluster IP, and by default a LoadBalancer Service has both.
