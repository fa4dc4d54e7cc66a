title: Give a program the rights that it needs
minutes: 6
exams:
  CKA:
    domain: Cluster Architecture, Installation and Configuration
    objective: Manage role based access control (RBAC)
  CKAD:
    domain: Application Environment, Configuration and Security
    objective: Understand ServiceAccounts
lessons: ["1.2"]
cluster: {workers: 1}
values:
  ns: [billing, media, travel, support]
  app: [inventory, dashboard, reporter]
  kind: [configmaps, deployments, services]
  global: [nodes, persistentvolumes]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=nginx
goal: |
  Run the Deployment `<app>` in the namespace `<ns>` with a new ServiceAccount `<app>`. Give it these rights, and no
  others:

  - get and list <kind> in `<ns>`
  - list <global>
done: The program has its rights.
checks:
  - say: The Deployment runs with the ServiceAccount <app>.
    probe: |
      kubectl get deployment <app> -n <ns> -o jsonpath='{..serviceAccountName} ' &&
      kubectl get pods -n <ns> -l app=<app> -o jsonpath='{.items[0].spec.serviceAccountName}'
    prints: <app> <app>
  - say: The account may get and list <kind> in <ns>.
    probe: for verb in get list; do kubectl auth can-i $verb <kind> -n <ns> --as=system:serviceaccount:<ns>:<app> || exit 1; done
  - say: It may list <global>.
    probe: kubectl get <global> --as=system:serviceaccount:<ns>:<app>
  - harm: you granted more than it needs
    grants:
      - {to: "system:serviceaccount:<ns>:<app>", verbs: [get, list], resources: <kind>, in: <ns>}
      - {to: "system:serviceaccount:<ns>:<app>", verbs: list, resources: <global>}
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: ..image
hints:
  - >-
    A RoleBinding grants rights in one namespace. But <global> are in no namespace, so they need a ClusterRole and a
    ClusterRoleBinding.
  - Test with `kubectl auth can-i --list -n <ns> --as=system:serviceaccount:<ns>:<app>`.
solution:
  - kubectl create serviceaccount <app> -n <ns>
  - kubectl create role <app> -n <ns> --verb=get,list --resource=<kind>
  - kubectl create rolebinding <app> -n <ns> --role=<app> --serviceaccount=<ns>:<app>
  - kubectl create clusterrole <app> --verb=list --resource=<global>
  - kubectl create clusterrolebinding <app> --clusterrole=<app> --serviceaccount=<ns>:<app>
  - kubectl set serviceaccount deployment <app> <app> -n <ns>
another:
  - kubectl -n <ns> create sa <app>
  - kubectl create clusterrole reader --verb=get,list --resource=<kind>
  - kubectl -n <ns> create rolebinding reader --clusterrole=reader --user=system:serviceaccount:<ns>:<app>
  - kubectl create clusterrole lister --verb=list --resource=<global>
  - kubectl create clusterrolebinding lister --clusterrole=lister --user=system:serviceaccount:<ns>:<app>
  - kubectl -n <ns> set sa deploy <app> <app>
wrong:
  - kubectl create serviceaccount <app> -n <ns>
  - kubectl create clusterrole <app> --verb=get,list --resource=<kind>,<global>
  - kubectl create clusterrolebinding <app> --clusterrole=<app> --serviceaccount=<ns>:<app>
  - kubectl set serviceaccount deployment <app> <app> -n <ns>
explanation: >-
  The role says what is allowed, and the binding says where. A ClusterRoleBinding grants every rule of its role in all
  namespaces, so rights of different scope need separate bindings.
