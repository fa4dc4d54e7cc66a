title: Configure an application with a ConfigMap
minutes: 7
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Use ConfigMaps and Secrets to configure applications
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Understand ConfigMaps
lessons: ["5.5"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  level: [debug, warning]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=nginx
  - echo 'Welcome to <ns>' > index.html
goal: |
  Create a ConfigMap `settings` in the namespace `<ns>`, and let the Deployment `<app>` use its two keys:

  - `level` has the value `<level>`. The container gets it as the variable `LOG_LEVEL`.
  - `index.html` has the content of `~/index.html` on the workstation. nginx serves it from
    `/usr/share/nginx/html`.
done: The application gets its settings from the ConfigMap.
checks:
  - say: LOG_LEVEL is <level>.
    probe: kubectl exec deployment/<app> -n <ns> -- printenv LOG_LEVEL
    prints: <level>
  - say: nginx serves the page.
    probe: kubectl exec deployment/<app> -n <ns> -- curl -s http://localhost/
    prints: Welcome to <ns>
  - say: After a change of the ConfigMap, new pods have both new values.
    after:
      - kubectl patch configmap settings -n <ns> -p '{"data":{"level":"trace","index.html":"Closed"}}'
      - kubectl delete pods -n <ns> -l app=<app>
      - run 8s
    probe: kubectl exec deployment/<app> -n <ns> -- sh -c 'printenv LOG_LEVEL; curl -s http://localhost/'
    prints: trace?Closed
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - >-
    `kubectl create configmap` accepts `--from-literal` and `--from-file` together.
  - >-
    The variable needs `valueFrom.configMapKeyRef`. The file needs a volume of the type `configMap`, and a
    `volumeMount`.
solution:
  - kubectl create configmap settings -n <ns> --from-literal=level=<level> --from-file=index.html
  - |
    kubectl patch deployment <app> -n <ns> -p '
    spec:
      template:
        spec:
          volumes:
            - name: pages
              configMap: {name: settings, items: [{key: index.html, path: index.html}]}
          containers:
            - name: nginx
              env: [{name: LOG_LEVEL, valueFrom: {configMapKeyRef: {name: settings, key: level}}}]
              volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]'
another:
  - mkdir settings && cp index.html settings/ && printf <level> > settings/level
  - kubectl -n <ns> create cm settings --from-file=settings/
  - kubectl -n <ns> set env deploy/<app> --from=configmap/settings --keys=level --prefix=LOG_
  - kubectl -n <ns> patch deploy <app> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"page","projected":{"sources":[{"configMap":{"name":"settings"}}]}}],"containers":[{"name":"nginx","volumeMounts":[{"name":"page","mountPath":"/usr/share/nginx/html/index.html","subPath":"index.html"}]}]}}}}'
wrong:
  - kubectl create configmap settings -n <ns> --from-literal=level=<level> --from-file=index.html
  - kubectl set env deployment/<app> -n <ns> --from=configmap/settings
explanation: >-
  Variables are set when a container starts. Mounted files follow the ConfigMap after a delay, unless they use
  `subPath`. Without `items`, every key becomes a file, and nginx would publish them all.
