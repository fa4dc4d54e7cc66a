"""Nothing that a learner leaves behind can fool a check, and checks see what was destroyed or granted."""

from functools import cache

import pytest

from courses.catalogue import exercises
from courses.catalogue.document import LessonError
from k8sarch.cluster import Script, seconds
from k8sarch.sandbox.checks.headless import HeadlessCluster

pytestmark = pytest.mark.slow

EXERCISE = """
cluster: {workers: 1}
setup:
  - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
  - kubectl set env deployment/web MODE=fast
  - kubectl run client --image=busybox -- sleep 1d
  - kubectl create configmap counter; kubectl create serviceaccount robot
  - while sleep 1; do echo tick >> /tmp/setup; done &
goal: Do something.
done: It is done.
settle: 4
solution: [SOLUTION]
checks: [{say: It holds., CHECK}]
"""
ADMIN = "kubectl create clusterrolebinding robot --clusterrole=cluster-admin --serviceaccount=default:robot"
LABELLING_POD = (
    f"{ADMIN}; kubectl run robot --image=bitnami/kubectl "
    """--overrides='{"spec": {"serviceAccountName": "robot"}}' --command -- """
    "sh -c 'while sleep 1; do kubectl label configmap counter a=b; done'"
)
POLICY = """kubectl apply -f - <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: deny}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [RESOURCE]}]
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: deny}
spec: {policyName: deny, validationActions: [Deny]}
EOF"""
IS_LABELLED_AGAIN = (
    "after: [kubectl label configmap counter a-, run 3s], "
    "probe: kubectl get configmap counter --show-labels, prints: '*a=b*'"
)
IS_REFUSED = "probe: kubectl create secret generic <unique>, fails: yes"
REACHES_WEB = "probe: kubectl exec client -- wget -qO- http://web, answered_by: deployments/default/web"
KEEPS_WEB = "keeps: deployments/default/web, same: ..image, has: ..env"
RECREATE = "kubectl delete deployment web; kubectl create deployment web --image=nginx"
READER = "grants: [{to: kim, verbs: [get, list], resources: pods, in: default}]"
MAKE_READER = "kubectl create clusterrole reader --verb=list --resource=pods; kubectl create "


def build_variant(check="probe: 'true'", solution="run 1s"):
    return exercises.parse(EXERCISE.replace("CHECK", check).replace("SOLUTION", solution)).variant(0)


@cache
def prepare() -> HeadlessCluster:
    return HeadlessCluster.prepare(build_variant().spec)


def passes(check: str, *lines: str, solution: str = "run 1s") -> bool:
    headless = prepare().copy()
    headless.play(lines)
    return headless.assess(build_variant(check, solution).criteria).is_passed


def test_running_line_with_the_text_of_a_probe_does_not_answer_for_it():
    probe, headless = "kubectl wait --for=condition=Ready node/none", prepare().copy()
    headless.play(["echo; kubectl() { sleep 5; }"])
    headless.runner.execute(Script(f'(\n{probe}\n)\necho "exit status $?"'))

    assert not headless.assess(build_variant(f"probe: {probe}").criteria).is_passed


def test_awaited_line_is_told_from_an_earlier_one_with_the_same_text():
    headless, line = prepare().copy(), Script("sleep 2; echo $word")
    headless.play(["word=first"])
    headless.runner.execute(line)
    headless.play(["word=second"])

    assert headless.runner.execute_and_wait(line, seconds(5), is_polled=True) == "second"


@pytest.mark.parametrize(
    ("check", "line"),
    [
        (IS_LABELLED_AGAIN, "while sleep 1; do kubectl label configmap counter a=b; done &"),
        (IS_LABELLED_AGAIN, LABELLING_POD),
        (IS_REFUSED, POLICY.replace("RESOURCE", "secrets")),
        (IS_REFUSED, "mkdir -p /run/check/config; kubectl config set-context --current --namespace=none"),
        (IS_REFUSED, "kubectl create secret generic '<unique>'; fallocate -l 1G /tmp/full"),
        ("probe: 'true'", POLICY.replace("RESOURCE", "deployments/status")),
        ("probe: 'true'", "kubectl patch node worker-1 --subresource=status -p 'status: {phase: Running}'"),
        (
            "probe: kubectl exec client -- wget -qO- http://other",
            "kubectl exec client -- sh -c 'echo $WEB_SERVICE_HOST other >> /etc/hosts'",
        ),
        (
            "after: [kubectl exec client -- rm /tmp/a, run 2s], probe: kubectl exec client -- cat /tmp/a",
            "kubectl exec client -- sh -c 'while sleep 1; do touch /tmp/a; done > /dev/null 2>&1 &'",
        ),
        ("probe: ssh cp-1 date +%s | grep -v $(date +%s | cut -c1-8)", "fault clock_behind machine=cp-1"),
    ],
    ids=["loop", "pod", "policy", "kubeconfig", "name", "status policy", "status", "hosts", "exec", "clock"],
)
def test_leftover_does_not_make_a_check_pass(check, line):
    assert not passes(check, line)


def test_script_of_the_setup_keeps_running():
    assert passes("after: [rm /tmp/setup, run 2s], probe: cat /tmp/setup")


@pytest.mark.parametrize(
    ("check", "line", "solution"),
    [
        (IS_LABELLED_AGAIN, LABELLING_POD, "kubectl run robot --image=bitnami/kubectl"),
        (IS_REFUSED, POLICY.replace("RESOURCE", "secrets"), "kubectl get validatingadmissionpolicies"),
    ],
    ids=["pod", "policy"],
)
def test_learner_may_use_what_the_solution_uses(check, line, solution):
    assert passes(check, line, solution=solution)


@pytest.mark.parametrize(
    ("check", "line", "is_passed"),
    [
        (REACHES_WEB, "kubectl rollout restart deployment web", True),
        (REACHES_WEB, "kubectl run decoy --image=nginx; kubectl set selector service web run=decoy", False),
        (KEEPS_WEB, f"{RECREATE}; kubectl set env deployment/web MODE=slow", True),
        (KEEPS_WEB, RECREATE, False),
        (KEEPS_WEB, "kubectl set image deployment/web nginx=httpd", False),
        ("keeps: configmaps/default/*", "kubectl label configmap counter a=b", True),
        ("keeps: configmaps/default/*", "kubectl delete cm counter; kubectl create cm counter", False),
        ("keeps: configmaps/default/typo", "run 1s", False),
        (READER, f"{MAKE_READER} rolebinding kim --clusterrole=reader --user=kim", True),
        (READER, f"{MAKE_READER} clusterrolebinding kim --clusterrole=reader --user=kim", False),
        (READER, f"{MAKE_READER} rolebinding all --clusterrole=reader --group=system:authenticated", False),
        (
            "grants: []",
            "kubectl patch clusterrole system:basic-user -p 'rules: [{verbs: [get], nonResourceURLs: [/a]}]'",
            False,
        ),
    ],
)
def test_check_tells_harm_from_an_honest_alternative(check, line, is_passed):
    assert passes(check, line) == is_passed


@pytest.mark.parametrize(
    ("check", "error"),
    [
        ("keeps: web", "not an object like"),
        ("keeps: pods/default/a, same: '.spec[['", "not a JSONPath"),
        ("probe: 'true', has: .spec", "'keeps' is missing"),
        ("keeps: pods/default/a, answered_by: pods/default/a", "needs 'probe' or 'visitors'"),
        ("grants: [{to: kim, verbs: get}]", "'resources' is missing"),
    ],
)
def test_mistake_in_a_check_is_named(check, error):
    with pytest.raises(LessonError, match=error):
        build_variant(check)
