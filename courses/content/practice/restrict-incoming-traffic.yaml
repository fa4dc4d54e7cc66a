title: Allow only one kind of client
minutes: 8
exams:
  CKA:
    domain: Servicing and Networking
    objective: Define and enforce Network Policies
  CKAD:
    domain: Services and Networking
    objective: Demonstrate basic understanding of NetworkPolicies
lessons: ["5.11", "8.1"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  role: [checkout, importer]
setup:
  - kubectl create namespace <ns>
  - kubectl create namespace backend
  - kubectl run <app> -n backend -l app=<app> --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --port=8080 --expose -- netexec
  - kubectl run docs -n backend -l app=docs --image=nginx --port=80 --expose
  - kubectl run client -n <ns> -l role=<role> --image=busybox -- sleep 1d
  - kubectl run guest -n <ns> -l role=guest --image=busybox -- sleep 1d
goal: >-
  The pods with the label `app=<app>` in the namespace `backend` must accept connections only from pods that are in
  the namespace `<ns>` and have the label `role=<role>`. They listen on port 8080. Other pods in `backend` must stay
  reachable for everyone.
done: Only the right clients reach <app>.
checks:
  - say: A pod in <ns> with the label reaches <app>.
    after:
      - kubectl create namespace <unique>
      - for ns in <ns> backend <unique>; do kubectl run <unique> -n $ns -l role=<role> --image=busybox -- sleep 1d; done
      - kubectl run <unique>-2 -n <ns> -l role=<unique> --image=busybox -- sleep 1d
      - kubectl run <unique>-3 -n <ns> -l role=guest --image=busybox -- sleep 1d
      - run 8s
    probe: kubectl exec <unique> -n <ns> -- wget -qO- -T 2 http://<app>.backend:8080
    answered_by: pods/backend/<app>
  - say: A pod in <ns> without the label does not.
    probe: for pod in <unique>-2 <unique>-3; do kubectl exec $pod -n <ns> -- wget -qO- -T 2 http://<app>.backend:8080; done
    prints: "*timed out*timed out*"
  - say: Pods with the label in other namespaces do not.
    probe: for ns in backend <unique>; do kubectl exec <unique> -n $ns -- wget -qO- -T 2 http://<app>.backend:8080; done
    prints: "*timed out*timed out*"
  - harm: you also cut off the pod docs
    probe: kubectl exec <unique> -n <unique> -- wget -qO- -T 2 http://docs.backend
    answered_by: pods/backend/docs
  - harm: you replaced a pod in backend, or changed its labels
    keeps: pods/backend/*
    same: [.metadata.uid, .metadata.labels.app]
hints:
  - >-
    A NetworkPolicy belongs in the namespace of the pods that it protects. Every namespace has the label
    `kubernetes.io/metadata.name`.
  - Two selectors in one entry of `from` must both match. Of two entries, one is enough.
solution:
  - |
    kubectl apply -n backend -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: <app>}
    spec:
      podSelector: {matchLabels: {app: <app>}}
      ingress:
        - from:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <ns>}}
              podSelector: {matchLabels: {role: <role>}}
          ports: [{port: 8080}]
    EOF
wrong:
  - |
    kubectl apply -n backend -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: <app>}
    spec:
      podSelector: {matchLabels: {app: <app>}}
      ingress:
        - from:
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <ns>}}
            - podSelector: {matchLabels: {role: <role>}}
    EOF
explanation: >-
  Once an ingress policy selects a pod, other pods can connect only if a rule allows it. One more dash in `from` turns
  "and" into "or", so always test a client that must be refused.
