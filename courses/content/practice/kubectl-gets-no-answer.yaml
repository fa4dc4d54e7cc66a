title: kubectl gets no answer
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["1.1", "9.3"]
cluster: {workers: 1}
values:
  app: [ledger, mailer, search]
setup: [kubectl create deployment <app> --image=nginx, run 5s]
goal: >-
  Every kubectl command has failed since a colleague worked on cp-1. Make the cluster work again, with all its
  objects. Leave it as safe as it was.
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
    `crictl ps -a` on cp-1 works without an API server. Which container has exited, or is missing?
  - Read the log of an exited container with `crictl logs ID`. If there is no container, read `journalctl -u kubelet`.
  - Correct `/etc/kubernetes/manifests/kube-apiserver.yaml`. The kubelet notices the change by itself.
wrong: [ssh cp-1 systemctl restart kubelet]
causes:
  - say: A flag of the API server was misspelled.
    setup:
      - ssh cp-1 sed -i s/--authorization-mode/--authorisation-mode/ /etc/kubernetes/manifests/kube-apiserver.yaml
      - run 25s
    solution:
      - ssh cp-1 'crictl logs --tail=5 $(crictl ps -lq --name kube-apiserver)'
      - ssh cp-1 sed -i s/--authorisation-mode/--authorization-mode/ /etc/kubernetes/manifests/kube-apiserver.yaml
  - say: The API server's certificate was moved to a directory that its container does not mount.
    setup:
      - ssh cp-1 'mkdir /opt/tls; mv /etc/kubernetes/pki/apiserver.crt /opt/tls/'
      - ssh cp-1 sed -i s,/etc/kubernetes/pki/apiserver.crt,/opt/tls/apiserver.crt, /etc/kubernetes/manifests/kube-apiserver.yaml
      - run 25s
    hints:
      - The paths in the flags are paths in the container. Compare them with its `volumeMounts`.
    solution:
      - ssh cp-1 'crictl logs --tail=5 $(crictl ps -lq --name kube-apiserver)'
      - ssh cp-1 mv /opt/tls/apiserver.crt /etc/kubernetes/pki/
      - ssh cp-1 sed -i s,/opt/tls,/etc/kubernetes/pki, /etc/kubernetes/manifests/kube-apiserver.yaml
  - say: The API server's manifest was not valid YAML.
    setup:
      - ssh cp-1 "sed -i 's/^  hostNetwork:/  hostNetwork/' /etc/kubernetes/manifests/kube-apiserver.yaml; systemctl restart kubelet"
      - run 25s
    solution:
      - ssh cp-1 'journalctl -u kubelet | grep manifests | tail -1'
      - |
        ssh cp-1 "sed -i 's/hostNetwork true/hostNetwork: true/' /etc/kubernetes/manifests/kube-apiserver.yaml"
explanation: >-
  The API server is a static pod. When it is down, ask the layers below it. The container runtime has the log of a
  program that failed, and the kubelet's journal tells of a manifest that never became a container.
