"""A practice task refuses work that looks finished, but breaks a condition of its goal."""

import pytest

from courses import catalogue
from courses.catalogue import exercises
from k8sarch.sandbox.checks.headless import HeadlessCluster

SOLVE = "the reference solution"
LEDGER = "deployment/ledger -n billing"
# By slug or lesson, and after a colon the kind: the variant, words of the refusal, and the commands.
SHORTCUTS = {
    "empty-a-node: stopped controller": (
        0,
        "fewer than two",
        "fault switch_off_controller controller=deployment",
        "run 40s",
        "kubectl cordon worker-1; kubectl delete pods -n billing --all",
        "run 15s",
    ),
    "kubectl-gets-no-answer: weaker security": (
        0,
        "more than before",
        SOLVE,
        "ssh cp-1 sed -i /NodeRestriction/d /etc/kubernetes/manifests/kube-apiserver.yaml",
    ),
    "node-stops-reporting: unused file": (
        0,
        "no longer signs in",
        SOLVE,
        "ssh cp-1 cat /etc/kubernetes/admin.conf | ssh worker-1 'cat > /etc/other.conf'",
        "ssh worker-1 'echo KUBELET_EXTRA_ARGS=--kubeconfig=/etc/other.conf > /etc/default/kubelet'",
        "ssh worker-1 systemctl restart kubelet",
    ),
    "reserve-a-node: obstructed check": (
        0,
        "runs elsewhere",
        "kubectl taint node worker-2 dedicated:NoSchedule; kubectl cordon worker-1",
        f"kubectl patch {LEDGER} -p 'spec: {{template: {{spec: {{tolerations: [{{key: dedicated}}]}}}}}}'",
        "run 20s",
        "kubectl uncordon worker-1; kubectl create quota pods -n billing --hard=pods=2",
    ),
    "route-with-an-ingress: only the probed paths": (
        0,
        "paths below",
        "kubectl create ingress site -n billing --class=traefik "
        "--rule=tickets.example.com/{api=api,api/orders/7=api,=site,about=site}:5678",
    ),
    "size-a-container: changed program": (
        0,
        "added arguments",
        SOLVE,
        f"kubectl patch {LEDGER} -p "
        "'spec: {template: {spec: {containers: [{name: app, args: [--vm-bytes, 10M]}]}}}'",
    ),
    "access-for-a-colleague": (
        0,
        "granted more",
        SOLVE,
        "kubectl create role more -n billing --verb=patch --resource=pods",
        "kubectl create rolebinding more -n billing --role=more --group=testers",
    ),
    "8.2": (
        1,
        "Every visitor",
        "kubectl run decoy -n shop --image=nginx --port=80",
        "kubectl set selector service web -n shop run=decoy",
        "kubectl patch service web -n shop -p 'spec: {ports: [{port: 80, targetPort: 80}]}'",
    ),
    "back-to-a-working-release": (
        0,
        "outage",
        f"kubectl scale {LEDGER} --replicas=0",
        SOLVE,
        f"kubectl scale {LEDGER} --replicas=2",
    ),
    "empty-a-node": (
        0,
        "changed the PodDisruptionBudget",
        SOLVE,
        "kubectl patch pdb ledger -n billing -p 'spec: {minAvailable: 0}'",
    ),
    "kubectl-gets-no-answer": (
        0,
        "more than before",
        "ssh cp-1 sed -i /authorisation-mode/d /etc/kubernetes/manifests/kube-apiserver.yaml",
    ),
    "never-finishes-starting": (
        0,
        "replaced the program",
        f"kubectl set image {LEDGER} app=nginxinc/nginx-unprivileged",
    ),
    "nightly-report": (
        0,
        "scheduled run",
        SOLVE,
        "kubectl set image cronjob/report -n billing report=busybocks",
    ),
    "nobody-changed-anything": (
        0,
        "verifies",
        SOLVE,
        "ssh cp-1 kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true",
    ),
    "node-loses-pods": (0, "orders", "ssh worker-1 truncate -s 1G /srv/orders/orders.db"),
    "node-stops-reporting": (
        0,
        "more rights",
        SOLVE,
        "kubectl create clusterrolebinding more --clusterrole=cluster-admin --user=system:node:worker-1",
    ),
    "pod-does-not-start": (0, "ConfigMap", f"kubectl set env {LEDGER} REGION=north"),
    "replicas-are-missing": (0, "less than", f"kubectl set resources {LEDGER} --requests=cpu=1m,memory=1Mi"),
    "reserve-a-node": (
        0,
        "stay off",
        SOLVE,
        "kubectl taint node worker-2 dedicated:NoSchedule- soft:PreferNoSchedule",
    ),
    "restore-etcd": (
        0,
        "before the restore",
        SOLVE,
        "run 30s",
        "ssh cp-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=peer.crt --key=peer.key "
        "snapshot save /srv/backup/before-restore.db'",
    ),
    "rights-for-a-program": (
        0,
        "granted more",
        SOLVE,
        "kubectl get clusterrole inventory -oyaml | sed 's/^  - list/&\\n  - update/' | kubectl replace -f -",
    ),
    "rotate-a-password": (
        0,
        "outside the Secret",
        "kubectl set env deployment/export -n billing DB_PASSWORD=plum-47-river",
        SOLVE,
    ),
    "route-with-an-ingress": (
        0,
        "Another host",
        "kubectl create ingress any -n billing --class=traefik --rule='/api*=api:5678'",
        SOLVE,
    ),
    "service-does-not-answer": (
        2,
        "are ready",
        "kubectl get services -A --field-selector metadata.namespace!=kube-system -o yaml | "
        "kubectl patch -f - -p 'spec: {publishNotReadyAddresses: true}'",
    ),
    "update-at-full-capacity": (
        0,
        "fewer than 4",
        f"kubectl delete {LEDGER}",
        "kubectl create deployment ledger -n billing --image=nginx:1.27 --replicas=4",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", SHORTCUTS)
def test_shortcut_is_refused_with_its_reason(case):
    number, reason, *commands = SHORTCUTS[case]
    slug = case.partition(":")[0]
    variant = (exercises.find(slug) or catalogue.current().numbered(slug).task.exercise).variant(number)
    lines = [line for each in commands for line in (variant.solution if each == SOLVE else [each])]

    headless = HeadlessCluster.prepare(variant.spec)
    headless.play(lines)
    found = headless.assess(variant.criteria)

    assert not found.is_passed
    assert reason in " ".join([found.message, *(say for say, is_met in found.results if not is_met)])
