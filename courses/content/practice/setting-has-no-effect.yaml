title: A new setting has no effect
minutes: 8
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["9.3", "6.1"]
cluster: {workers: 1}
values:
  seconds: ["60", "90", "120"]
goal: >-
  New pods should tolerate an unreachable node for <seconds> s instead of 300 s. A colleague added
  `--default-unreachable-toleration-seconds=<seconds>` to the API server's manifest on cp-1, but new pods still get
  300 s. Make the setting work.
done: New pods get the shorter toleration.
settle: 30
checks:
  - say: A new pod tolerates an unreachable node for <seconds> s.
    probe: kubectl run <unique> --image=nginx && kubectl describe pod <unique>
    prints: "*unreachable:NoExecute op=Exists for <seconds>s*"
  - harm: users may now do more than before
    grants: []
hints:
  - >-
    `ps aux | grep kube-apiserver` on cp-1 shows the flags with which the server really runs.
  - >-
    Run `grep -rc toleration-seconds /etc/kubernetes/manifests`. Which files are there, and how often does each have
    the flag?
wrong:
  - kubectl delete pod -n kube-system kube-apiserver-cp-1
causes:
  - say: The kubelet ran a backup copy of the manifest, which was in the same directory.
    setup:
      - |
        ssh cp-1 "
        cd /etc/kubernetes/manifests
        cp kube-apiserver.yaml kube-apiserver.yaml.bak
        sed -i 's/^    - kube-apiserver$/&\n    - --default-unreachable-toleration-seconds=<seconds>/' kube-apiserver.yaml"
      - run 25s
    solution:
      - ssh cp-1 ls /etc/kubernetes/manifests
      - ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml.bak /root/
    explanation: >-
      The kubelet reads every file in the directory whose name does not begin with a dot. If two describe the same
      pod, only one of them takes effect. Keep backups elsewhere.
  - say: The manifest had the flag twice, and the later value won.
    setup:
      - |
        ssh cp-1 "
        cd /etc/kubernetes/manifests
        sed -i 's/^    - kube-apiserver$/&\n    - --default-unreachable-toleration-seconds=<seconds>/' kube-apiserver.yaml
        sed -i 's/--secure-port=6443/&\n    - --default-unreachable-toleration-seconds=300/' kube-apiserver.yaml"
      - run 25s
    solution:
      - ssh cp-1 grep -rn toleration-seconds /etc/kubernetes/manifests
      - ssh cp-1 sed -i /toleration-seconds=300/d /etc/kubernetes/manifests/kube-apiserver.yaml
    explanation: >-
      If a flag with a single value is repeated, the last one counts, and there is no warning. Search a manifest for a
      flag before you add it.
