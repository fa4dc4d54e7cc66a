title: A Service fails after a restart
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot services and networking
lessons: ["5.7", "4.3"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
setup:
  - kubectl run client -n default --image=busybox -- sleep 1d
  - kubectl create deployment <app> --image=nginx --port=80
  - kubectl expose deployment <app>
  - run 10s
goal: >-
  Since the pod of `<app>` was replaced, the pod `client` reaches it at its IP address, but not through the Service
  `<app>`. Repair the cluster, so that this and all future Services work.
done: Services work again.
checks:
  - say: The client reaches the Service <app>.
    probe: kubectl exec client -- wget -qO- -T 2 http://<app>
    answered_by: deployments/default/<app>
  - say: It also reaches a new Service.
    after: [kubectl expose deployment <app> --name=<unique>, run 5s]
    probe: kubectl exec client -- wget -qO- -T 2 http://<unique>
    answered_by: deployments/default/<app>
  - harm: you removed or replaced the program
    keeps: deployments/default/<app>
    same: ..image
  - harm: you replaced the pod client
    keeps: pods/default/client
hints:
  - The Service has an endpoint. Do the rules in `ssh worker-1 iptables-save` lead to that address?
  - kube-proxy writes these rules. Look at its DaemonSet, its pods and its ConfigMap in kube-system.
wrong: [kubectl rollout restart deployment <app>]
causes:
  - say: The node selector of kube-proxy matched no node.
    setup:
      - |
        kubectl patch daemonset kube-proxy -n kube-system -p '
        spec:
          template:
            spec:
              nodeSelector: {kubernetes.io/os: Linux}'
      - run 10s
      - kubectl delete pods -l app=<app>
      - run 5s
    solution:
      - kubectl get daemonsets -n kube-system
      - |
        kubectl patch daemonset kube-proxy -n kube-system -p '
        spec:
          template:
            spec:
              nodeSelector: {kubernetes.io/os: linux}'
  - say: The configuration of kube-proxy had an invalid mode.
    setup:
      - |
        kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode:.*/mode: iptable/' | kubectl replace -f -
      - kubectl delete pods -n kube-system -l k8s-app=kube-proxy
      - run 10s
      - kubectl delete pods -l app=<app>
      - run 5s
    solution:
      - kubectl logs -n kube-system daemonset/kube-proxy
      - |
        kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode:.*/mode: iptables/' | kubectl replace -f -
      - kubectl rollout restart daemonset/kube-proxy -n kube-system
explanation: >-
  kube-proxy only writes rules, and the kernel forwards the packets. Without kube-proxy the old rules stay, so only
  new Services and changed endpoints fail.
