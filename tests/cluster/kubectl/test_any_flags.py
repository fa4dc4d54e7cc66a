"""No combination of kubectl's flags raises an exception, or leaves a command that Ctrl-C cannot end."""

import random

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, Interrupt, parse_typed_command, seconds
from k8sarch.cluster.kernel.clock import ms
from k8sarch.cluster.kubectl.flags import COMMANDS, flags_of
from k8sarch.cluster.kubectl.verbs import VERBS

pytestmark = pytest.mark.slow

SETUP = (
    "kubectl create deployment web --image=nginx --port=80; kubectl run a --image=nginx; "
    "kubectl create cm a --from-literal=a=b; kubectl create rolebinding a --role=a; "
    "kubectl get deployment/web cm/a pod/a -o yaml > a.yaml; "
    "echo 'resources: [a.yaml]' > kustomization.yaml; "
    "kubectl create deployment bare --image=a --dry-run=client -o yaml | head -6 > b.yaml"
)
WORDS = (
    *("", "", "a", "a", "deployment/web", "deployment/web", "cm a", "pod/a", "pods", "all", "rolebinding/a"),
    *(
        "worker-1",
        "node worker-1 a:NoSchedule",
        "deployment/web a=b",
        "-f a.yaml",
        "-f b.yaml",
        "-f b.yaml a=b",
    ),
)
VALUES = {
    "output": ("yaml", "name", "wide", "jsonpath={.items[3]}", "go-template={{.a.b}}", "custom-columns=A:.a"),
    "dry-run": ("client", "server"),
    "filename": ("a.yaml", "b.yaml", "."),
    "kustomize": (".",),
    "subresource": ("scale", "status", "log"),
    "timeout": ("0", "1s"),
    "for": ("delete", "create", "condition=Ready", "pod/a"),
    "patch": ("'{}'", "a", "'metadata: null'", "'[{op: remove, path: /metadata}]'"),
    "type": ("json", "merge"),
    "selector": ("app=web", "'('"),
}
ANY = ("", "a", "a=b", "1", "-1", "a:b", "a.yaml", "'{}'", ",")
LINES = 60  # for each seed


def random_line(chance: random.Random) -> str:
    command = chance.choice(
        [each for each in COMMANDS if each.partition(" ")[0] in VERBS and "config" not in each]
    )
    known = [each for each in flags_of(command).values() if each.name in VERBS[command.split()[0]].flags]
    flags = [
        f"--{each.name}" if each.is_switch else f"--{each.name}={chance.choice(VALUES.get(each.name, ANY))}"
        for each in chance.sample(known, min(len(known), chance.randrange(4)))
    ]
    return " ".join(("kubectl", command, chance.choice(WORDS), *flags, chance.choice(("", "", "", "-v=8"))))


@pytest.fixture(scope="module")
def checkpoint() -> bytes:
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, seed=5, app="none"))
    cluster.run(seconds(10))
    cluster.execute(parse_typed_command(SETUP))
    cluster.run(seconds(30))
    return cluster.checkpoint()


@pytest.mark.parametrize("seed", range(10))
def test_random_lines_end(checkpoint, seed):
    cluster, chance = Cluster.from_checkpoint(checkpoint), random.Random(seed)
    for _ in range(LINES):
        line = random_line(chance).strip()
        print(line)
        cluster.execute(parse_typed_command(line))
        cluster.run(cluster.now + ms(chance.choice((1, 100, 100, 1_500))))
        if cluster.workstation_process("kubectl").running:
            cluster = Cluster.from_checkpoint(cluster.checkpoint())
        cluster.execute(Interrupt(line))

        assert not cluster.workstation_process("kubectl").running
