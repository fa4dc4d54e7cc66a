title: A script cannot reach the cluster
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Understand authentication, authorization and admission control
lessons: ["1.2", "9.4"]
cluster: {workers: 1}
values:
  user: [reporter, auditor, inventory]
setup:
  - kubectl create clusterrolebinding <user> --clusterrole=view --user=<user>
  - ssh cp-1 'kubeadm kubeconfig user --client-name=<user> > /opt/<user>.conf'
goal: >-
  A script on cp-1 runs `kubectl --kubeconfig /opt/<user>.conf get pods -A`, and fails. Make that command work. It
  must sign in as the user `<user>`, and verify the server. Give it no further rights.
done: The script can list pods.
checks:
  - say: The command works.
    probe: ssh cp-1 kubectl --kubeconfig /opt/<user>.conf get pods -A
  - say: It signs in as <user>.
    probe: ssh cp-1 kubectl --kubeconfig /opt/<user>.conf auth whoami
    prints: "*Username* <user>*Groups* ?system:authenticated?*"
  - harm: it no longer verifies the server
    probe: ssh cp-1 kubectl --kubeconfig /opt/<user>.conf config view --minify
    lacks: "*insecure-skip-tls-verify: true*"
  - harm: you granted further rights
    grants: []
hints:
  - Run the command on cp-1. Does it fail to find the server, to trust it, or to sign in?
  - Compare `kubectl config view --kubeconfig /opt/<user>.conf` with `kubectl config view`.
wrong:
  - ssh cp-1 cp /etc/kubernetes/admin.conf /opt/<user>.conf
causes:
  - say: The kubeconfig used an address that is not in the API server's certificate.
    setup:
      - ssh cp-1 sed -i s/192.168.1.1/127.0.0.1/ /opt/<user>.conf
    solution:
      - ssh cp-1 kubectl --kubeconfig /opt/<user>.conf get pods -A
      - ssh cp-1 kubectl --kubeconfig /opt/<user>.conf config set-cluster kubernetes --server=https://192.168.1.1:6443
  - say: The client certificate in the kubeconfig had expired.
    setup:
      - ssh cp-1 'kubeadm kubeconfig user --client-name=<user> --validity-period=10s > /opt/<user>.conf'
    hints:
      - >-
        Decode `client-certificate-data` with `base64 -d | openssl x509 -noout -dates`. `kubeadm kubeconfig user`
        issues a new one.
    solution:
      - ssh cp-1 kubectl --kubeconfig /opt/<user>.conf get pods -A
      - ssh cp-1 'kubeadm kubeconfig user --client-name=<user> > /opt/<user>.conf'
    another:
      - ssh cp-1 'openssl genrsa -out /opt/<user>.key 2048 && openssl req -new -key /opt/<user>.key -subj /CN=<user> -out /tmp/<user>.csr'
      - ssh cp-1 'cd /etc/kubernetes/pki && openssl x509 -req -in /tmp/<user>.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 90 -out /opt/<user>.crt'
      - ssh cp-1 kubectl --kubeconfig /opt/<user>.conf config set-credentials <user> --client-certificate=/opt/<user>.crt --client-key=/opt/<user>.key
  - say: The kubeconfig had no current context.
    setup:
      - ssh cp-1 sed -i /current-context/d /opt/<user>.conf
    solution:
      - ssh cp-1 kubectl --kubeconfig /opt/<user>.conf get pods -A
      - ssh cp-1 kubectl --kubeconfig /opt/<user>.conf config use-context <user>@kubernetes
explanation: >-
  The error names the step that failed. `localhost:8080` means that kubectl found no server in its configuration.
  `x509` means that it does not trust the server, and `Unauthorized` that the server does not accept its credentials.
