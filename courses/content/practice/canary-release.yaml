title: Try a release on some requests
minutes: 7
exams:
  CKAD:
    domain: Application Deployment
    objective: Use Kubernetes primitives to implement common deployment strategies (e.g. blue/green or canary)
lessons: ["0.3", "5.7"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  size: [{all: "4", old: "3", percent: "25"}, {all: "5", old: "4", percent: "20"}]
setup:
  - kubectl create namespace <ns>
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <app>}
    spec:
      replicas: <size.all>
      selector: {matchLabels: {app: <app>, track: stable}}
      template:
        metadata: {labels: {app: <app>, track: stable}}
        spec:
          containers: [{name: web, image: "nginx:1.27"}]
    EOF
  - kubectl expose deployment <app> -n <ns> --port=80
goal: >-
  In the namespace `<ns>`, send about <size.percent> % of the connections to the Service `<app>` to the image
  `nginx:1.28`, and the rest to the present version. Use a second Deployment, `<app>-canary`. The Service must still
  have <size.all> pods in all. Keep the present Deployment.
done: The canary gets its share.
checks:
  - say: The canary is ready, with the right number of pods.
    probe: |
      kubectl rollout status deployment/<app>-canary -n <ns> --timeout=45s &&
      kubectl wait deployment/<app>-canary -n <ns> --for=jsonpath='{.status.readyReplicas}'=1 --timeout=5s
  - say: The Service has <size.all> pods, and <size.percent> % of them run the new image.
    probe: |
      for pod in $(kubectl get endpointslices -n <ns> -l kubernetes.io/service-name=<app> -o jsonpath='{..targetRef.name}'); do
        kubectl get pod $pod -n <ns> -o jsonpath='{.spec.containers[0].image}{"\n"}'
      done | sort | uniq -c
    prints: <size.old> nginx:1.27* 1 nginx:1.28
  - harm: you deleted the stable Deployment
    never: object_gone
    with: {resource: deployments, name: <ns>/<app>}
  - say: The Service leads to the two Deployments.
    probe: |
      kubectl wait deployment/<app> -n <ns> --for=jsonpath='{.status.readyReplicas}'=<size.old> --timeout=5s &&
      ssh cp-1 curl -sf -m 2 $(kubectl get service <app> -n <ns> -o jsonpath='{.spec.clusterIP}')
    answered_by: [deployments/<ns>/<app>, deployments/<ns>/<app>-canary]
hints:
  - A Service spreads connections evenly over the ready pods that match its selector, whoever owns them.
  - Read the selector of the Service. It must match the pods of both Deployments.
solution:
  - |
    kubectl apply -n <ns> -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <app>-canary}
    spec:
      selector: {matchLabels: {app: <app>, track: canary}}
      template:
        metadata: {labels: {app: <app>, track: canary}}
        spec:
          containers: [{name: web, image: "nginx:1.28"}]
    EOF
  - kubectl rollout status deployment/<app>-canary -n <ns>
  - kubectl set selector service <app> -n <ns> app=<app>
  - kubectl scale deployment <app> -n <ns> --replicas=<size.old>
another:
  - |
    kubectl -n <ns> get deploy <app> -o yaml | sed -e 's/name: <app>$/name: <app>-canary/' -e 's/track: stable/track: canary/' -e 's/nginx:1.27/nginx:1.28/' -e 's/replicas: <size.all>/replicas: 1/' | kubectl create -f -
  - kubectl -n <ns> set selector svc <app> app=<app>
  - kubectl -n <ns> scale deploy <app> --replicas=<size.old>
wrong:
  - kubectl create deployment <app>-canary -n <ns> --image=nginx:1.28
  - kubectl scale deployment <app> -n <ns> --replicas=<size.old>
explanation: >-
  The Service selects the label that both versions share, so the numbers of pods set the ratio. For a blue/green
  release, keep `track` in the selector and switch its value. For a ratio that does not depend on the pods, use the
  weights of an HTTPRoute.
