title: It works on only one node
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot services and networking
lessons: ["5.8", "5.1"]
values:
  node: [worker-1, worker-2]
  app: [ledger, mailer, search]
setup:
  - kubectl run <app> --image=nginx --port=80 --expose
  - |
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: client}
    spec:
      selector: {matchLabels: {app: client}}
      template:
        metadata: {labels: {app: client}}
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{name: client, image: busybox, command: [sleep, 1d]}]
    EOF
goal: >-
  The DaemonSet `client` has a pod on each worker. `wget -qO- -T 2 http://<app>` works in only one of them. Make it
  work in both, and in all future pods.
done: Pods on both nodes reach <app>.
checks:
  - say: Both pods of client reach <app>.
    probe: for pod in $(kubectl get pods -l app=client -o name); do kubectl exec $pod -- wget -qO- -T 2 http://<app>; done
    prints: "*</html>*</html>*"
    answered_by: pods/default/<app>
  - say: A new pod on the same node reaches it, too.
    probe: |
      kubectl run <unique> --image=nginx --overrides='{"spec": {"nodeName": "<node>"}}' &&
      kubectl wait --for=condition=Ready pod/<unique> --timeout=30s &&
      kubectl exec <unique> -- curl -sf -m 2 http://<app>
    answered_by: pods/default/<app>
hints:
  - Try the Service's IP address instead of its name. Then compare `/etc/resolv.conf` in the two pods.
  - >-
    The kubelet writes that file when it creates a pod, from `clusterDNS` and `clusterDomain` in
    `/var/lib/kubelet/config.yaml`.
wrong:
  - kubectl rollout restart deployment/coredns -n kube-system
causes:
  - say: The kubelet of <node> gave its pods the wrong DNS server.
    setup:
      - ssh <node> 'sed -i s/10.96.0.10/10.69.0.10/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - kubectl delete pods -l app=client
      - run 15s
    solution:
      - ssh <node> 'sed -i s/10.69.0.10/10.96.0.10/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - kubectl rollout restart daemonset/client
  - say: The kubelet of <node> gave its pods the wrong search domains.
    setup:
      - ssh <node> 'sed -i s/cluster.local/cluster.internal/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - kubectl delete pods -l app=client
      - run 15s
    solution:
      - ssh <node> 'sed -i s/cluster.internal/cluster.local/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - kubectl rollout restart daemonset/client
explanation: >-
  If a failure follows the node, look at what each node has for itself: the kubelet, kube-proxy and the network
  plugin. A pod keeps its `/etc/resolv.conf`, so it must be replaced after the repair.
