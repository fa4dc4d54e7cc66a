title: The cluster is down after a clean-up
minutes: 9
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["2.1", "9.3", "9.4"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
setup: [kubectl create deployment <app> --image=nginx, run 5s]
goal: >-
  Somebody removed files on cp-1 that looked unused. Now kubectl gets only errors, and there is no backup. Make the
  cluster work again, with all its objects.
done: The cluster answers again.
checks:
  - say: The API server is ready.
    probe: until kubectl get --raw /readyz; do sleep 5; done
  - say: A new Deployment gets a running pod.
    probe: kubectl create deployment <unique> --image=nginx && kubectl rollout status deployment/<unique> --timeout=80s
  - harm: the Deployment <app> is lost
    keeps: deployments/default/<app>
  - harm: users may now do more than before
    grants: []
hints:
  - >-
    A control plane has four containers. Look for them with `crictl ps -a`, and begin with the one on which the others
    depend.
  - >-
    kubeadm can write each of its files again. `kubeadm init --help` lists the phases, and `kubeadm init phase` runs
    one.
  - >-
    The kubelet waits up to five minutes before it starts a failed container again. Move the manifest away and back to
    start it at once.
wrong: [ssh cp-1 kubeadm reset -f, ssh cp-1 kubeadm init]
causes:
  - say: The manifest of etcd was deleted.
    setup: [ssh cp-1 rm /etc/kubernetes/manifests/etcd.yaml, run 25s]
    solution:
      - ssh cp-1 ls /etc/kubernetes/manifests /var/lib/etcd
      - ssh cp-1 kubeadm init phase etcd local
      - ssh cp-1 'mkdir stopped; mv /etc/kubernetes/manifests/*.yaml stopped; sleep 20; mv stopped/*.yaml /etc/kubernetes/manifests'
  - say: The server certificate of etcd was deleted.
    setup: [ssh cp-1 'rm /etc/kubernetes/pki/etcd/server.*; pkill etcd', run 20s]
    solution:
      - ssh cp-1 'crictl logs --tail=5 $(crictl ps -lq --name etcd)'
      - ssh cp-1 kubeadm init phase certs etcd-server
      - ssh cp-1 'mkdir stopped; mv /etc/kubernetes/manifests/*.yaml stopped; sleep 20; mv stopped/*.yaml /etc/kubernetes/manifests'
    another:
      - ssh cp-1 'kubeadm init phase certs all && systemctl restart kubelet'
      - run 60s
explanation: >-
  kubeadm can make manifests and certificates again, as long as the keys of the CAs exist. It cannot make
  `/var/lib/etcd` again, so copy that directory before you try anything drastic, such as `kubeadm reset`. If the
  cluster was created with its own settings, pass them with `--config`. Otherwise a phase writes the defaults.
