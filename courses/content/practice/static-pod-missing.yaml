title: A static pod does not appear
minutes: 6
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot clusters and nodes
lessons: ["5.1", "9.3"]
values:
  node: [worker-1, worker-2]
  app: [status-page, node-cache, beacon]
setup:
  - kubectl run <app> --image=nginx --dry-run=client -o yaml | ssh <node> 'cat > /etc/kubernetes/manifests/<app>.yaml'
goal: >-
  A colleague wrote `/etc/kubernetes/manifests/<app>.yaml` on <node>, but the pod `<app>-<node>` does not exist. Make
  it run as a static pod.
done: The static pod runs.
checks:
  - say: The pod <app>-<node> is ready.
    probe: kubectl wait --for=condition=Ready pod/<app>-<node> --timeout=20s
  - say: It is a static pod.
    after: [kubectl delete pod <app>-<node>, run 15s]
    probe: kubectl get pod <app>-<node> -o jsonpath='{.metadata.ownerReferences[0].kind}' && ssh <node> crictl pods
    prints: Node*<app>-<node>*
  - harm: you replaced the program
    probe: kubectl get pod <app>-<node> -o jsonpath='{.spec.containers[*].image}'
    prints: "*nginx*"
hints:
  - Only the kubelet reads that file. Does its journal mention it?
  - >-
    A kubelet complains about a manifest that it cannot read. If it says nothing, check `staticPodPath` in
    `/var/lib/kubelet/config.yaml`.
wrong:
  - kubectl run <app>-<node> --image=nginx
causes:
  - say: The kubelet watched another directory.
    setup:
      - ssh <node> 'sed -i s,/etc/kubernetes/manifests,/etc/kubelet.d, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - run 25s
    solution:
      - ssh <node> grep staticPodPath /var/lib/kubelet/config.yaml
      - ssh <node> 'sed -i s,/etc/kubelet.d,/etc/kubernetes/manifests, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  - say: The manifest had the kind pod instead of Pod.
    setup:
      - |
        ssh <node> "sed -i 's/kind: Pod/kind: pod/' /etc/kubernetes/manifests/<app>.yaml; systemctl restart kubelet"
      - run 25s
    solution:
      - ssh <node> journalctl -u kubelet -n 5
      - |
        ssh <node> "sed -i 's/kind: pod/kind: Pod/' /etc/kubernetes/manifests/<app>.yaml"
    another:
      - kubectl run <app> --image=nginx --dry-run=client -o json | ssh <node> 'sudo tee /etc/kubernetes/manifests/<app>.yaml > /dev/null'
explanation: >-
  The kubelet runs the manifests in its `staticPodPath` without asking the API server. So a mistake gives no error in
  kubectl and no event. The pod that kubectl shows is only a mirror.
