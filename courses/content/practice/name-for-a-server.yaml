title: Add a name to the cluster's DNS
minutes: 7
exams:
  CKA:
    domain: Servicing and Networking
    objective: Understand and use CoreDNS
lessons: ["5.8"]
cluster: {workers: 1}
values:
  name: [mainframe.corp.test, licences.office.test]
  address: [192.0.2.15, 192.0.2.80, 192.0.2.144]
setup:
  - kubectl run client -n default --image=busybox -- sleep 1d
goal: >-
  An old server outside the cluster has the address <address>, but no DNS record. Make the name `<name>` resolve to it
  in all pods. The names of Services and of the internet must keep working. You can test in the pod `client`.
done: Pods can look up the server.
settle: 90
checks:
  - say: A new pod resolves <name>.
    after: [kubectl run <unique> --image=busybox -- sleep 1d, run 6s]
    probe: kubectl exec <unique> -- nslookup <name> | grep -wF <address>
  - harm: other names no longer resolve
    probe: kubectl exec <unique> -- nslookup kubernetes.default.svc.cluster.local && kubectl exec <unique> -- nslookup example.com
hints:
  - >-
    CoreDNS reads its Corefile from the ConfigMap `coredns` in kube-system. The plugin `hosts` takes lines like those
    of `/etc/hosts`.
  - >-
    Without `fallthrough`, that plugin also handles the names that it does not know. Wait for CoreDNS to reload the
    file, or restart it.
solution:
  - |
    kubectl get configmap coredns -n kube-system -o yaml |
      sed 's/^\( *\)ready$/&\n\1hosts {\n\1   <address> <name>\n\1   fallthrough\n\1}/' | kubectl replace -f -
  - kubectl rollout restart deployment/coredns -n kube-system
another:
  - kubectl -n kube-system get cm coredns -o jsonpath='{.data.Corefile}' > Corefile
  - |
    cat >> Corefile <<EOF
    <name>:53 {
        hosts {
            <address> <name>
        }
    }
    EOF
  - kubectl -n kube-system create cm coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
  - kubectl -n kube-system delete pod -l k8s-app=kube-dns
wrong:
  - |
    kubectl get configmap coredns -n kube-system -o yaml |
      sed 's/^\( *\)ready$/&\n\1hosts {\n\1   <address> <name>\n\1}/' | kubectl replace -f -
explanation: >-
  CoreDNS passes a query through its plugins in a fixed order, in which `hosts` comes before `kubernetes` and
  `forward`. `fallthrough` passes on the names that it does not have.
