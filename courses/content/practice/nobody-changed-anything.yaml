title: Nobody changed anything
minutes: 9
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["9.4", "8.6"]
cluster: {workers: 1, certificates: 20}
values:
  app: [ledger, mailer, search]
setup: [kubectl create deployment <app> --image=nginx, run 40s]
goal: >-
  This cluster ran for a long time without maintenance. Since this morning, kubectl fails. Make the whole control
  plane work again, with all its objects. kubectl must work for root on cp-1, without skipping any verification.
done: The control plane works again.
checks:
  - say: kubectl works on cp-1.
    probe: ssh cp-1 kubectl get nodes
  - say: A new Deployment gets a running pod.
    probe: ssh cp-1 'kubectl create deployment <unique> --image=nginx && kubectl rollout status deployment/<unique> --timeout=80s'
  - harm: the Deployment <app> is lost
    keeps: deployments/default/<app>
  - harm: users may now do more than before
    grants: []
  - harm: kubectl no longer verifies the server
    probe: ssh cp-1 kubectl config view --minify
    lacks: "*insecure-skip-tls-verify: true*"
  - harm: the API server still has an expired certificate
    probe: ssh cp-1 kubeadm certs check-expiration | grep -E '^(apiserver|front-proxy)'
    lacks: "*<invalid>*"
hints:
  - Read kubectl's error. Then run `kubeadm certs check-expiration` on cp-1.
  - After `kubeadm certs renew all`, restart the four static pods. Restarting the kubelet does not do that.
  - >-
    `~/.kube/config` is a copy of the old `/etc/kubernetes/admin.conf`.
wrong: [ssh cp-1 kubeadm certs renew apiserver, ssh cp-1 systemctl restart kubelet]
causes:
  - say: The certificates of the control plane had expired.
    solution:
      - ssh cp-1 kubectl get nodes
      - ssh cp-1 kubeadm certs renew all
      - ssh cp-1 'mkdir stopped; mv /etc/kubernetes/manifests/*.yaml stopped; sleep 20; mv stopped/*.yaml /etc/kubernetes/manifests'
      - ssh cp-1 cp /etc/kubernetes/admin.conf /root/.kube/config
      - scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
    another:
      - ssh cp-1 'kubeadm certs renew all && ln -sf /etc/kubernetes/admin.conf ~/.kube/config && systemctl reboot'
      - run 60s
explanation: >-
  kubeadm's certificates are valid for one year. Every `kubeadm upgrade` renews them, so they expire in clusters that
  nobody upgrades.
