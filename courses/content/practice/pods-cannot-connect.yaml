title: Two pods cannot connect
minutes: 8
exams:
  CKA:
    domain: Servicing and Networking
    objective: Understand connectivity between Pods
  CKAD:
    domain: Services and Networking
    objective: Demonstrate basic understanding of NetworkPolicies
lessons: ["5.11", "5.9", "5.8", "8.1"]
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
setup:
  - kubectl create namespace <ns>
  - kubectl create namespace backend
  - kubectl run client -n <ns> --image=busybox -- sleep 1d
  - kubectl run <app> -n backend --image=nginx --port=80 --expose
  - kubectl run vault -n backend --image=nginx --port=80 --expose
  - |
    kubectl create -n <ns> -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: outgoing}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
        - to:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: backend}}
              podSelector: {matchLabels: {run: <app>}}
        - to:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
          ports: [{port: 53, protocol: TCP}, {port: 53, protocol: UDP}]
    EOF
goal: >-
  In the pod `client` of the namespace `<ns>`, `wget -qO- -T 2 http://<app>.backend` fails. Make it work. The client
  must still be unable to reach `vault.backend`, or any pod in the namespace `default`.
done: The client reaches <app>.
checks:
  - say: The client reaches <app>.backend.
    probe: kubectl exec client -n <ns> -- wget -qO- -T 2 http://<app>.backend
    answered_by: pods/backend/<app>
  - harm: it can now reach the vault, too
    probe: kubectl exec client -n <ns> -- wget -qO- -T 2 $(kubectl get pod vault -n backend -o jsonpath='{.status.podIP}')
    fails: yes
  - harm: it can now reach pods in the namespace default, too
    after: [kubectl run <unique> --image=nginx, kubectl wait --for=condition=Ready pod/<unique> --timeout=15s]
    probe: kubectl exec client -n <ns> -- wget -qO- -T 2 $(kubectl get pod <unique> -o jsonpath='{.status.podIP}')
    fails: yes
  - harm: the vault no longer answers in its own namespace
    probe: kubectl exec <app> -n backend -- curl -sf -m 2 http://vault
    answered_by: pods/backend/vault
  - harm: you replaced a pod
    keeps: [pods/<ns>/client, pods/backend/*]
hints:
  - Try the IP address of the pod, and then `nslookup`. That tells the connection from the lookup of the name.
  - Every pod can reach every other one, unless a policy selects one of them. Read `kubectl describe networkpolicy -A`.
wrong:
  - kubectl delete networkpolicy outgoing -n <ns>
causes:
  - say: The policy allowed DNS over TCP, but not over UDP.
    setup:
      - kubectl patch networkpolicy outgoing -n <ns> --type=json -p '[{"op":"remove","path":"/spec/egress/1/ports/1"}]'
    solution:
      - |
        kubectl patch networkpolicy outgoing -n <ns> --type=json \
          -p '[{"op": "add", "path": "/spec/egress/1/ports/-", "value": {"port": 53, "protocol": "UDP"}}]'
    explanation: >-
      An egress policy also applies to DNS lookups. They normally use UDP, and the default protocol of a port in a
      policy is TCP.
  - say: The policy looked for <app> in the client's own namespace.
    setup:
      - kubectl patch networkpolicy outgoing -n <ns> --type=json -p '[{"op":"remove","path":"/spec/egress/0/to/0/namespaceSelector"}]'
    solution:
      - |
        kubectl patch networkpolicy outgoing -n <ns> --type=json -p '[{"op": "add",
          "path": "/spec/egress/0/to/0/namespaceSelector", "value": {"matchLabels": {"kubernetes.io/metadata.name": "backend"}}}]'
    another:
      - |
        kubectl -n <ns> create -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: to-backend}
        spec:
          podSelector: {matchLabels: {run: client}}
          policyTypes: [Egress]
          egress:
          - ports: [{port: 80}]
            to:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: backend}}
              podSelector: {matchExpressions: [{key: run, operator: NotIn, values: [vault]}]}
        EOF
    explanation: A `podSelector` without a `namespaceSelector` selects pods in the namespace of the policy.
