title: Scaling has no effect
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["4.1", "9.3"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
  count: ["3", "4"]
setup: [kubectl create deployment <app> --image=nginx, run 6s]
goal: >-
  The Deployment `<app>` was scaled to <count> replicas, but it still has one pod. Repair the cluster, so that this
  and all future Deployments get their pods.
done: Deployments get their pods again.
checks:
  - say: The Deployment has <count> ready pods.
    probe: |
      kubectl rollout status deployment/<app> -n default --timeout=45s &&
      kubectl wait deployment/<app> -n default --for=jsonpath='{.status.readyReplicas}'=<count> --timeout=5s
  - say: A new Deployment gets a running pod.
    probe: kubectl create deployment <unique> --image=nginx && kubectl rollout status deployment/<unique> --timeout=80s
  - harm: you removed or replaced the program
    keeps: deployments/default/<app>
    same: ..image
  - harm: users may now do more than before
    grants: []
hints:
  - Compare the numbers in `kubectl get deployment,replicaset,pods`. At which step does the new number get lost?
  - The controllers of both steps run in `kube-controller-manager-cp-1`. Read its log, and its manifest on cp-1.
wrong:
  - kubectl delete pod -n kube-system kube-controller-manager-cp-1
causes:
  - say: The controller manager could not find its kubeconfig.
    setup:
      - ssh cp-1 sed -i /--kubeconfig/s/manager.conf/manager.yaml/ /etc/kubernetes/manifests/kube-controller-manager.yaml
      - run 20s
      - kubectl scale deployment <app> --replicas=<count>
    solution:
      - kubectl logs -n kube-system kube-controller-manager-cp-1 --tail=3
      - ssh cp-1 sed -i s/manager.yaml/manager.conf/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  - say: The flag --controllers turned the ReplicaSet controller off.
    setup:
      - ssh cp-1 sed -i s/tokencleaner/tokencleaner,-replicaset-controller/ /etc/kubernetes/manifests/kube-controller-manager.yaml
      - run 25s
      - kubectl scale deployment <app> --replicas=<count>
    solution:
      - kubectl get deployment,replicaset
      - ssh cp-1 sed -i s/,-replicaset-controller// /etc/kubernetes/manifests/kube-controller-manager.yaml
explanation: >-
  `kubectl scale` only stores a number. The Deployment controller copies it to the ReplicaSet, and the ReplicaSet
  controller creates the pods. The first object that lags behind shows which controller does not work.
