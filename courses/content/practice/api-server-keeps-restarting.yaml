title: The API server keeps restarting
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["1.1", "2.1", "9.3", "9.4"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
setup: [kubectl create deployment <app> --image=nginx, run 5s]
goal: >-
  The API server on cp-1 starts, runs for about 20 s, and exits. Make the cluster work again, with all its objects. Do
  not turn off any authentication.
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
  - harm: etcd now accepts clients without a certificate
    probe: ssh cp-1 'etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt get a || etcdctl --endpoints=http://127.0.0.1:2379 get a'
    fails: yes
hints:
  - Find the container with `crictl ps -a` on cp-1, and read its log. What does it wait for?
  - Compare the flags `--etcd-*` of the API server with the URLs and certificates in etcd's manifest.
wrong: [ssh cp-1 pkill etcd]
causes:
  - say: The API server looked for etcd at the port for peers.
    setup:
      - ssh cp-1 sed -i s/:2379/:2380/ /etc/kubernetes/manifests/kube-apiserver.yaml
      - run 35s
    solution:
      - ssh cp-1 'crictl logs --tail=5 $(crictl ps -lq --name kube-apiserver)'
      - ssh cp-1 sed -i s/:2380/:2379/ /etc/kubernetes/manifests/kube-apiserver.yaml
  - say: The API server checked etcd's certificate against the wrong CA.
    setup:
      - ssh cp-1 sed -i s,pki/etcd/ca.crt,pki/ca.crt, /etc/kubernetes/manifests/kube-apiserver.yaml
      - run 35s
    solution:
      - ssh cp-1 'crictl logs --tail=5 $(crictl ps -lq --name kube-apiserver)'
      - ssh cp-1 sed -i /etcd-cafile/s,pki/,pki/etcd/, /etc/kubernetes/manifests/kube-apiserver.yaml
    another:
      - ssh cp-1 kubeadm init phase control-plane apiserver
      - run 40s
  - say: The API server showed etcd the certificate that is meant for kubelets.
    setup:
      - ssh cp-1 sed -i s/apiserver-etcd-client/apiserver-kubelet-client/ /etc/kubernetes/manifests/kube-apiserver.yaml
      - run 35s
    solution:
      - ssh cp-1 'crictl logs --tail=5 $(crictl ps -lq --name kube-apiserver)'
      - ssh cp-1 sed -i /--etcd-/s/kubelet-client/etcd-client/ /etc/kubernetes/manifests/kube-apiserver.yaml
explanation: >-
  An API server cannot start without etcd. It connects to port 2379, and both sides show a certificate. etcd has its
  own CA, so that an ordinary client certificate of the cluster gives no access to the database.
