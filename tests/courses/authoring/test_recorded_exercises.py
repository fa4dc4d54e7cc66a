"""From the tape of a sandbox to an exercise that passes its proof with another seed."""

from dataclasses import replace

import pytest

from courses.authoring import recording, texts
from courses.authoring.forms import TaskForm
from courses.authoring.proofs import run_proof
from courses.authoring.proposals import HARM
from courses.authoring.recording_views import analyse
from k8sarch.cluster import Cluster, ClusterSpec, Interrupt, Tape, TerminalPrinted, seconds
from k8sarch.explain.script import parse_step
from k8sarch.sandbox.protocol.manifest import build_apply_line

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


class Instructor:
    """Gives the commands that the page would send."""

    def __init__(self, **spec):
        self.tape = Tape(
            ClusterSpec(**{"control_planes": 1, "workers": 1, "zones": 1, "app": "none", **spec})
        )
        self.cluster = Cluster(self.tape.spec)
        self.cluster.run(self.tape.spec.arrival)

    def do(self, line, wait=3):
        command = parse_step(line, awaits=True).parse_command() if isinstance(line, str) else line
        self.tape = self.tape.with_line(self.cluster.now, command.line())
        self.cluster.execute(command)
        self.cluster.run(self.cluster.now + seconds(wait))
        return "".join(
            each.fact.text for each in self.cluster.take_changes() if isinstance(each.fact, TerminalPrinted)
        )

    def start(self):
        self.mark = len(self.tape.lines), self.cluster.now

    async def solved(self, words=""):
        """Tick every proposed check, and prove the second variant. Returns their sentences."""
        self.found = await analyse(self.tape, *self.mark, self.cluster.now, "ines")
        ticks = {f"check_{index}": "on" for index in range(len(self.found["proposals"]))}
        data = {"title": "Broken", "goal": "Repair it.", "minutes": 5, "varies_seed": "on", "words": words}
        form = TaskForm(data | ticks, self.found, {})
        assert form.is_valid(), (form.errors, self.found)
        self.text = form.text()
        self.variant = texts.read(self.text).variant(1)
        proof = await run_proof(self.variant, "ines")
        assert not proof.problem and self.variant.spec["seed"] == 2, proof
        return {each["check"].get("say"): each["is_ticked"] for each in self.found["proposals"]}


async def test_generated_names_typing_errors_and_thinking_are_not_recorded():
    ines = Instructor()
    ines.do("kubectl create deployment ledger --image=nginx", wait=100)
    ines.do("kubectl expose deployment ledger --port=80 --target-port=81")
    ines.start()
    pod = ines.do("kubectl get pods -o name")
    ines.do("kubectl delete pod nonsense")
    ines.do(f"kubectl delete {pod}", wait=10)
    manifest = ines.do("kubectl get service ledger -o yaml").replace("targetPort: 81", "targetPort: 80")
    ines.do(f"kubectl replace -f - <<'EOF'\n{manifest}\nEOF")

    checks = await ines.solved("ledger, mailer")

    assert checks["The Service ledger accepts connections on port 80."] is True
    assert checks["The Service ledger has `ports.targetPort: 80`."] is False
    assert not any(each in ines.text for each in (pod[-5:], "nonsense", "uid", "-o yaml"))
    assert "-l app=mailer" in ines.variant.solution[0] and ines.variant.spec["warm_up"] < 60

    assert all(entry["is_ticked"] for entry in ines.found["proposals"] if entry["group"] == HARM)
    first = texts.read(ines.text).variant(0)
    assert not (await run_proof(first, "ines", is_thorough=True)).problem
    careless = replace(first, criteria=replace(first.criteria, requirements=first.criteria.requirements[:1]))
    proof = await run_proof(careless, "ines", is_thorough=True)
    assert "lead to a decoy instead of the Deployment ledger" in proof.advice


async def test_ssh_session_with_the_editor_becomes_single_lines():
    ines = Instructor()
    ines.do("ssh cp-1 -MS 1 pwd")
    ines.do("ssh cp-1 -S 1 cd /etc/kubernetes/manifests")
    good = ines.do(
        "ssh cp-1 -S 1 'if [ -e kube-scheduler.yaml ]; then cat kube-scheduler.yaml; fi && echo EOF'"
    )
    for text in (good.replace("- kube-scheduler", "- kube-sheduler"), good):
        ines.start()
        saving = f"cat > kube-scheduler.yaml <<'EOF'\n{text}".replace("'", r"'\''")
        ines.do(f"ssh cp-1 -S 1 '{saving}'", wait=25)

    assert (await ines.solved())["A new Deployment gets its pod."]
    [line] = ines.found["solution"]
    assert line.startswith("ssh cp-1 'cd /etc/kubernetes/manifests; sed -i")


async def test_checks_wait_for_a_retry_and_can_protect_a_quota():
    ines, untaint = Instructor(), "kubectl taint node worker-1 maintenance-"
    ines.do("kubectl create quota budget --hard=pods=2")
    ines.do("kubectl taint node worker-1 maintenance=true:NoSchedule")
    ines.do("kubectl create deployment library --image=nginx --replicas=4")
    ines.start()
    ines.do(untaint)
    ines.do("""kubectl patch quota budget -p '{"spec":{"hard":{"pods":"6"}}}'""")

    checks = await ines.solved()

    assert checks["The Deployment library is rolled out, with 4 ready pods."] is True
    assert checks["A new Deployment gets its pod."] is False
    assert ines.variant.criteria.settle > recording.BACK_OFF
    removing = ("kubectl delete quota budget", untaint)
    checks = tuple(check for check in ines.variant.criteria.requirements if "hard.pods" not in check.say)
    criteria = replace(ines.variant.criteria, requirements=checks)
    proof = await run_proof(replace(ines.variant, solution=removing, criteria=criteria), "ines")
    assert "you removed the ResourceQuota budget" in proof.advice


def test_title_cannot_have_a_word_that_varies():
    recorded = {"setup": ["kubectl create namespace library"], "solution": [], "proposals": []}

    form = TaskForm({"title": "The library is down", "words": "library, canteen"}, recorded, {})

    assert "without “library”" in form.errors["title"][0]


async def test_learners_arrive_when_the_effects_of_a_click_show():
    ines = Instructor(workers=2, app="shop")
    ines.do("fault power_off machine=worker-2", wait=0)
    ines.start()
    ines.do("heal power_off machine=worker-2", wait=0)

    assert (await ines.solved())["The Node worker-2 is ready."]
    assert ines.variant.spec["warm_up"] > 70


async def test_new_objects_are_checked_for_what_was_typed():
    ines = Instructor()
    ines.do("kubectl create configmap old")
    ines.start()
    ines.do(build_apply_line("{apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {mode: fast}}"))
    ines.do("kubectl delete configmap old")
    ines.do("kubectl create deployment web --image=nginx --replicas=2 --dry-run=client -o yaml > web.yaml")
    ines.do("kubectl apply -f web.yaml")
    ines.do("kubectl set env deployment/web MODE=slow")
    ines.do("kubectl create role reader --verb=list --resource=pods")
    ines.do("kubectl create rolebinding reader --role=reader --user=kim")

    assert set(await ines.solved()) >= {
        "The ConfigMap old is gone.",
        "The ConfigMap new has `data.mode: fast`.",
        "The Deployment web is rolled out, with 2 ready pods.",
        "The Deployment web has `containers.env.MODE.value: slow`.",
        "The User kim may list pods in default.",
    }


async def test_control_plane_without_etcd():
    ines = Instructor()
    ines.do("ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/", wait=30)
    ines.start()
    ines.do("ssh cp-1 mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/", wait=30)

    assert (await ines.solved())["The API server answers."]


async def test_interrupted_command_gets_a_timeout():
    ines, drain = Instructor(), "kubectl drain worker-1 --ignore-daemonsets"
    ines.do("kubectl create deployment web --image=nginx")
    ines.do("kubectl create pdb web --selector=app=web --min-available=1")
    ines.do(drain, wait=8)
    ines.do(Interrupt(drain))
    ines.start()
    ines.do("kubectl uncordon worker-1")

    assert "The Node worker-1 no longer has `unschedulable: true`." in await ines.solved()
    assert f"timeout 8 {drain}" in ines.found["setup"]
