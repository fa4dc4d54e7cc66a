title: Rotate a password
minutes: 5
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Use ConfigMaps and Secrets to configure applications
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Create & consume Secrets
lessons: ["5.5"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [ledger, mailer, search]
  password: [plum-47-river, oak-12-harbour, fern-83-meadow]
setup:
  - kubectl create namespace <ns>
  - kubectl create secret generic database -n <ns> --from-literal=user=<app> --from-literal=password=changeme
  - kubectl create deployment <app> -n <ns> --image=nginx
  - kubectl create deployment export -n <ns> --image=nginx
  - kubectl set env deployment/<app> -n <ns> --from=secret/database --prefix=DB_
  - kubectl set env deployment/export -n <ns> DB_PASSWORD=changeme
goal: >-
  The database password of the namespace `<ns>` has leaked. The new one is `<password>`. Make sure that the running
  pods of both Deployments have it in `DB_PASSWORD`. Store it only in the Secret `database`, and keep the user name
  there.
done: All pods have the new password.
checks:
  - say: The Secret has the new password.
    probe: kubectl get secret database -n <ns> -o jsonpath='{.data.password}' | base64 -d
    prints: <password>
  - say: The pods of both Deployments have exactly this password.
    probe: for name in <app> export; do kubectl exec deployment/$name -n <ns> -- sh -c 'test "$DB_PASSWORD" = <password>' || exit 1; done
  - harm: it can be read outside the Secret, in a Deployment, an old ReplicaSet or a ConfigMap
    probe: kubectl get deployments,replicasets,configmaps -n <ns> -o yaml
    lacks: "*<password>*"
  - harm: the user name is lost
    probe: kubectl get secret database -n <ns> -o jsonpath='{.data.user}' | base64 -d
    prints: <app>
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/*
    same: ..image
  - harm: a Deployment does not read it from the Secret database
    after:
      - kubectl patch secret database -n <ns> -p '{"stringData":{"password":"<unique>"}}'
      - kubectl delete pods -n <ns> --all
      - run 8s
    probe: for name in <app> export; do kubectl exec deployment/$name -n <ns> -- printenv DB_PASSWORD; done
    prints: <unique>?<unique>
hints:
  - >-
    `kubectl describe deployments -n <ns>` shows where each variable comes from.
  - Write the value to `stringData`, or encode it with `echo -n`. A running container keeps its old variables.
solution:
  - kubectl patch secret database -n <ns> -p '{"stringData":{"password":"<password>"}}'
  - kubectl set env deployment/export -n <ns> --from=secret/database --keys=password --prefix=DB_
  - kubectl rollout restart deployment/<app> -n <ns>
another:
  - kubectl -n <ns> patch secret database -p "{\"data\":{\"password\":\"$(echo -n <password> | base64 -w0)\"}}"
  - kubectl -n <ns> set env deploy/export --from=secret/database --prefix=DB_
  - kubectl -n <ns> delete pods --all
wrong:
  - kubectl patch secret database -n <ns> -p '{"stringData":{"password":"<password>"}}'
  - kubectl set env deployment/export deployment/<app> -n <ns> DB_PASSWORD=<password>
explanation: >-
  A changed Secret restarts nothing. A value in a pod template can be read by everyone who may view the Deployment,
  and it stays in the old ReplicaSets.
