# rule: diff asks the server what apply would make of a manifest, and changes nothing.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/cmd/diff/diff.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=75 app=none
run 10s
kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml && kubectl apply -f web.yaml
run 1s
    deployment.apps/web created

shell "sed -i 's/replicas: 1/replicas: 3/' web.yaml; kubectl diff -f web.yaml; echo exit code $?"
run 1s
    diff -u -N /tmp/LIVE-189/apps.v1.Deployment.default.web /tmp/MERGED-189/apps.v1.Deployment.default.web
    --- /tmp/LIVE-189/apps.v1.Deployment.default.web	2026-01-01 00:00:11.003060000 +0000
    +++ /tmp/MERGED-189/apps.v1.Deployment.default.web	2026-01-01 00:00:11.003060000 +0000
    @@ -6,7 +6,7 @@
         kubectl.kubernetes.io/last-applied-configuration: |
           {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web","namespace":"default"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"strategy":{},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"nginx","name":"nginx","resources":{}}]}}},"status":{}}
       creationTimestamp: "2026-01-01T00:00:10Z"
    -  generation: 1
    +  generation: 2
       labels:
         app: web
       name: web
    @@ -15,7 +15,7 @@
       uid: 6f57cba6-a7aa-4e44-aa85-c46f0a5a0deb
     spec:
       progressDeadlineSeconds: 600
    -  replicas: 1
    +  replicas: 3
       revisionHistoryLimit: 10
       selector:
         matchLabels:
    exit code 1
must -  replicas: 1
must +  replicas: 3
must exit code 1
must not The API server stored deployment default/web*

shell "kubectl apply -f web.yaml; kubectl diff -f web.yaml; echo exit code $?"
run 1s
    deployment.apps/web configured
    exit code 0
must deployment.apps/web configured
must exit code 0
