title: Restore etcd from a snapshot
minutes: 12
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Manage the lifecycle of Kubernetes clusters
lessons: ["2.4", "2.1"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  file: [nightly.db, etcd-0300.db]
setup:
  - kubectl create namespace <ns>
  - kubectl create secret generic licence -n <ns> --from-literal=key=7c1e-<ns>-90ab
  - ssh cp-1 'mkdir -p /srv/backup; etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /srv/backup/<file>'
  - run 3s
  - kubectl delete namespace <ns>
  - run 12s
goal: >-
  Somebody deleted the namespace `<ns>`, with the only copy of a Secret. On cp-1, first save the present state of etcd
  as `/srv/backup/before-restore.db`. Then restore the cluster from `/srv/backup/<file>`.
done: The namespace is back.
checks:
  - say: before-restore.db is a new snapshot of etcd.
    probe: |
      new=$(ssh cp-1 etcdutl snapshot status /srv/backup/before-restore.db) &&
      test "$new" != "$(ssh cp-1 etcdutl snapshot status /srv/backup/<file>)"
  - say: The Secret is back.
    probe: kubectl get secret licence -n <ns> -o jsonpath='{.data.key}' | base64 -d
    prints: 7c1e-<ns>-90ab
  - harm: the Secret is a new one, not the restored one
    keeps: secrets/<ns>/licence
  - say: A new Deployment gets a running pod.
    probe: kubectl create deployment <unique> --image=nginx && kubectl rollout status deployment/<unique> --timeout=80s
  - harm: before-restore.db does not have the state from before the restore
    probe: |
      ssh cp-1 '
      etcdutl snapshot restore /srv/backup/before-restore.db --data-dir=/var/lib/<unique> &&
      rm -f /etc/kubernetes/manifests/*etcd* && sleep 20 && rm -rf /var/lib/etcd &&
      mv /var/lib/<unique> /var/lib/etcd && kubeadm init phase etcd local && sleep 20 &&
      cd /etc/kubernetes/pki/etcd &&
      etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/namespaces/ --prefix --keys-only'
    prints: "*/registry/namespaces/default*"
    lacks: "*/registry/namespaces/<ns>*"
hints:
  - >-
    `etcdctl snapshot save` needs `--cacert`, `--cert` and `--key`. The manifest of etcd has the paths.
  - >-
    `etcdutl snapshot restore` only writes a new data directory. Stop the control plane, put that directory where
    etcd's `hostPath` points, and start it again.
solution:
  - |
    ssh cp-1 '
    cd /etc/kubernetes/pki/etcd
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /srv/backup/before-restore.db'
  - ssh cp-1 'mkdir stopped; mv /etc/kubernetes/manifests/*.yaml stopped; sleep 20; mv /var/lib/etcd /var/lib/etcd.old'
  - |
    ssh cp-1 etcdutl snapshot restore /srv/backup/<file> --data-dir=/var/lib/etcd \
      --name=cp-1 --initial-cluster=cp-1=https://192.168.1.1:2380 --initial-advertise-peer-urls=https://192.168.1.1:2380 \
      --bump-revision=1000000000 --mark-compacted
  - ssh cp-1 'mv stopped/*.yaml /etc/kubernetes/manifests'
another:
  - ssh cp-1 'cd /etc/kubernetes/pki/etcd && ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=peer.crt ETCDCTL_KEY=peer.key etcdctl snapshot save /srv/backup/before-restore.db'
  - ssh cp-1 'systemctl stop kubelet && crictl ps -q | xargs crictl stop'
  - ssh cp-1 'mv /var/lib/etcd{,.old} && etcdutl --data-dir /var/lib/etcd snapshot restore /srv/backup/<file>'
  - ssh cp-1 systemctl start kubelet
  - ssh worker-1 systemctl restart kubelet
  - run 40s
wrong:
  - ssh cp-1 etcdutl snapshot restore /srv/backup/<file> --data-dir=/var/lib/etcd-restored
explanation: >-
  A restore takes the whole cluster back, not one namespace. Clients have cached newer objects. `--bump-revision` and
  `--mark-compacted` end their watches, so that they list everything again. Without these flags, restart the control
  plane and every kubelet, or they keep what they had cached.
