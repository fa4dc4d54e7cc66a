title: A rule is not enforced
minutes: 7
exams:
  CKA:
    domain: Troubleshooting
    objective: Troubleshoot cluster components
lessons: ["1.3", "1.5", "9.3"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
setup:
  - kubectl create namespace <ns>
  - kubectl label namespace <ns> pod-security.kubernetes.io/enforce=baseline
  - kubectl create quota services -n <ns> --hard=services.nodeports=0
goal: >-
  The namespace `<ns>` forbids privileged pods and node ports. An audit found that one of the two can be created
  anyway. Make the cluster enforce both rules. Ordinary pods and Services must stay allowed.
done: Both rules are enforced.
checks:
  - say: An ordinary pod and a Service are accepted.
    probe: kubectl run <unique> -n <ns> --image=nginx --port=80 --expose
  - say: A privileged pod is refused.
    probe: kubectl run <unique>-2 -n <ns> --image=nginx --privileged
    prints: "*orbidden*PodSecurity*"
  - say: A node port is refused.
    probe: kubectl create service nodeport <unique>-3 -n <ns> --tcp=80
    prints: "*orbidden*quota*services.nodeports*"
  - harm: users may now do more than before
    grants: []
hints:
  - >-
    `kubectl describe namespace <ns>` shows both rules. They are correct. Which component applies them?
  - Admission plugins run in the API server. Read its flags on cp-1.
wrong:
  - kubectl label namespace <ns> pod-security.kubernetes.io/enforce=restricted --overwrite
solution:
  - ssh cp-1 grep admission /etc/kubernetes/manifests/kube-apiserver.yaml
  - ssh cp-1 sed -i /--disable-admission-plugins/d /etc/kubernetes/manifests/kube-apiserver.yaml
causes:
  - say: The admission plugin <plugin> was disabled.
    values:
      plugin: [PodSecurity, ResourceQuota]
    setup:
      - ssh cp-1 "sed -i 's/=NodeRestriction/&\n    - --disable-admission-plugins=<plugin>/' /etc/kubernetes/manifests/kube-apiserver.yaml"
      - run 25s
explanation: >-
  A label or a ResourceQuota is only data. An admission plugin of the API server enforces it on each request. Objects
  that were admitted while the plugin was off stay until you delete them.
