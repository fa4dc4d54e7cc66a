title: An idle node takes no more pods
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["3.2", "5.1"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
  count: ["4", "5"]
goal: >-
  The Deployment `<app>` needs <count> pods, but some are Pending although worker-1 is almost idle. Get all of them
  running on worker-1.
done: All pods of <app> run.
checks:
  - say: The Deployment has <count> ready pods.
    probe: |
      kubectl rollout status deployment/<app> -n default --timeout=45s &&
      kubectl wait deployment/<app> -n default --for=jsonpath='{.status.readyReplicas}'=<count> --timeout=5s
  - harm: some of them do not run on worker-1
    probe: kubectl get pods -l app=<app> -o custom-columns=:.spec.nodeName --no-headers | sort -u
    prints: worker-1
  - harm: worker-1 has lost a pod that its network needs
    probe: kubectl get daemonsets kube-proxy kindnet -n kube-system -o jsonpath='{.items[*].status.numberReady}'
    prints: "[2-9] [2-9]"
  - harm: you removed or replaced the program
    keeps: deployments/default/<app>
    same: ..image
hints:
  - The events of a Pending pod say why each node was refused. Then read `kubectl describe node worker-1`.
  - >-
    The kubelet reports the capacity and the conditions of its node. Read `/var/lib/kubelet/config.yaml` and
    `/etc/default/kubelet`.
wrong:
  - kubectl taint node cp-1 node-role.kubernetes.io/control-plane-
causes:
  - say: The kubelet's configuration allowed only four pods.
    setup:
      - |
        ssh worker-1 'echo "maxPods: 4" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - run 12s
      - kubectl create deployment <app> --image=nginx --replicas=<count>
      - run 8s
    solution:
      - kubectl events --types=Warning
      - ssh worker-1 'sed -i /maxPods/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  - say: A flag of the kubelet allowed only three pods, and overrode its configuration file.
    setup:
      - |
        ssh worker-1 'echo "maxPods: 110" >> /var/lib/kubelet/config.yaml'
      - ssh worker-1 'echo KUBELET_EXTRA_ARGS=--max-pods=3 > /etc/default/kubelet; systemctl restart kubelet'
      - run 12s
      - kubectl create deployment <app> --image=nginx --replicas=<count>
      - run 8s
    solution:
      - ssh worker-1 'ps aux | grep kubelet'
      - ssh worker-1 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl restart kubelet'
explanation: >-
  The scheduler counts pods like CPU and memory. The kubelet sets the limit, 110 by default, and the pods of
  DaemonSets count too. A flag of the kubelet overrides the same setting in its file.
