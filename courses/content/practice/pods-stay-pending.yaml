title: New pods stay Pending
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["3.1", "9.3"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
goal: The pods of the new Deployment `<app>` stay Pending. Repair the cluster, so that these and all future pods start.
done: Pods start again.
checks:
  - say: Both pods of <app> are ready.
    probe: |
      kubectl rollout status deployment/<app> -n default --timeout=45s &&
      kubectl wait deployment/<app> -n default --for=jsonpath='{.status.readyReplicas}'=2 --timeout=5s
  - say: A new Deployment gets a running pod.
    probe: kubectl create deployment <unique> --image=nginx && kubectl rollout status deployment/<unique> --timeout=80s
  - harm: you removed or replaced the program
    keeps: deployments/default/<app>
    same: ..image
  - harm: users may now do more than before
    grants: []
  - harm: the scheduler now has the rights of an administrator
    probe: ssh cp-1 kubectl --kubeconfig=/etc/kubernetes/scheduler.conf auth can-i delete nodes
    fails: yes
hints:
  - The pods have no node and no events. Which component would write both?
  - >-
    Look at `kube-scheduler-cp-1` in kube-system with `kubectl describe` and `kubectl logs`. Its files are in
    `/etc/kubernetes` on cp-1.
wrong:
  - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'
causes:
  - say: The scheduler's manifest named an image that does not exist.
    setup:
      - ssh cp-1 sed -i s/kube-scheduler:v1/kube-scheduler:v11/ /etc/kubernetes/manifests/kube-scheduler.yaml
      - run 20s
      - kubectl create deployment <app> --image=nginx --replicas=2
    solution:
      - kubectl get pods -n kube-system -l tier=control-plane
      - ssh cp-1 sed -i s/:v11/:v1/ /etc/kubernetes/manifests/kube-scheduler.yaml
  - say: The scheduler's kubeconfig had the wrong port of the API server.
    setup:
      - ssh cp-1 'sed -i s/:6443/:8443/ /etc/kubernetes/scheduler.conf; pkill kube-scheduler'
      - run 20s
      - kubectl create deployment <app> --image=nginx --replicas=2
    hints:
      - >-
        The scheduler reads its kubeconfig only when it starts. Deleting the mirror pod does not restart it, but
        `crictl stop` does.
    solution:
      - kubectl logs -n kube-system kube-scheduler-cp-1 --tail=3
      - ssh cp-1 sed -i s/:8443/:6443/ /etc/kubernetes/scheduler.conf
      - ssh cp-1 'crictl stop $(crictl ps -q --name kube-scheduler)'
    another:
      - ssh cp-1 'rm /etc/kubernetes/scheduler.conf && kubeadm init phase kubeconfig scheduler'
      - ssh cp-1 'pkill kube-scheduler'
      - run 30s
explanation: >-
  A scheduler that finds no node writes the event FailedScheduling. If a new pod has neither a node nor an event, no
  scheduler has looked at it.
