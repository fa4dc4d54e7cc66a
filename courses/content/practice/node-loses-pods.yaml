title: A node loses its pods
minutes: 6
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["5.1", "5.4"]
values:
  node: [worker-1, worker-2]
  file: [/var/log/exporter/debug.log, /var/tmp/dumps/core.4711, /opt/agent/logs/trace.log]
setup:
  - kubectl create deployment web --image=nginx --replicas=2
  - run 8s
  - ssh <node> 'mkdir -p /srv/orders $(dirname <file>); fallocate -l 20G /srv/orders/orders.db; fallocate -l 66G <file>'
  - run 30s
goal: >-
  One worker has stopped its pods, and it gets no new ones. Remove the cause, so that it runs pods again. Keep the
  business data in `/srv`, and the kubelet's settings.
done: The node runs pods again.
checks:
  - say: The cause is removed.
    probe: test $(ssh <node> df | awk 'NR == 2 {print $5}' | tr -d %) -lt 85
  - say: The node runs new pods.
    after: [ssh <node> systemctl restart kubelet, run 10s]
    probe: |
      kubectl run <unique> --image=nginx --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "<node>"}}}' &&
      kubectl wait --for=condition=Ready pod/<unique> --timeout=40s && ssh <node> crictl pods | grep <unique>
  - harm: you deleted the orders in /srv
    probe: ssh <node> find /srv/orders/orders.db -size +19G
    prints: /srv/orders/orders.db
  - harm: you changed the kubelet's thresholds for eviction
    probe: ssh <node> 'cat /var/lib/kubelet/config.yaml; ps aux'
    lacks: ["*evictionHard*", "*eviction-hard*"]
hints:
  - Read the conditions and taints in `kubectl describe node <node>`.
  - On the machine, `df -h` shows how full the disk is, and `du -ah / | sort -h | tail` shows what fills it.
wrong: [ssh <node> rm -r /srv/orders]
causes:
  - say: The file <file> had filled the disk.
    solution:
      - ssh <node> 'df -h; find / -size +1G'
      - ssh <node> truncate -s 0 <file>
    another:
      - ssh <node> 'find <file> -delete && systemctl restart kubelet'
explanation: >-
  When disk space runs short, the kubelet reports DiskPressure and evicts pods, even if they did not fill the disk.
  The condition and its taint stay for five more minutes after the repair (`evictionPressureTransitionPeriod`), unless
  you restart the kubelet.
