# rule: The user of admin.conf is in the group that its certificate names, and not in system:masters.
# source: kubernetes.io, kubeadm, "Implementation details"
# shows: TerminalPrinted

cluster control_planes=1 workers=2 zones=1 seed=7 app=none
run 40s
shell "ssh cp-1 kubectl --kubeconfig /etc/kubernetes/admin.conf auth whoami"
run 2s
    ATTRIBUTE   VALUE
    Username    kubernetes-admin
    Groups      [kubeadm:cluster-admins system:authenticated]
must *kubeadm:cluster-admins*
must not *system:masters*
