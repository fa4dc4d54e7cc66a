"""Records the tapes that are kept of a release: python -m tests.tapes.record 1.1.0

Their commands name generated pods, as those of learners do. `tests/cluster/test_kept_tapes.py` replays the
tapes of all releases. See CONTRIBUTING.md.
"""

import sys
from dataclasses import replace
from pathlib import Path

from k8sarch.cluster import (
    Cluster,
    ClusterSpec,
    Tape,
    TerminalPrinted,
    parse_command,
    release,
    seconds,
)
from k8sarch.explain import ClusterView
from k8sarch.explain.script import PLACEHOLDER

FOLDER = Path(__file__).parent
AFTER_LAST = 10  # seconds for which a tape goes on after its last command

# Name → the spec, and each command with its instant in seconds. Every command must succeed.
SESSIONS: dict[str, tuple[ClusterSpec, list[tuple[int, str]]]] = {
    "rollout-with-faults": (
        ClusterSpec(seed=7),
        [
            (31, "kubectl create deployment hello --image=nginx --replicas=2 -n shop"),
            (38, "kubectl describe pod {pod:web} -n shop"),
            (40, "fault power_off machine=cp-1"),
            (80, "kubectl set image deployment/web web=shop/web:2.0 -n shop"),
            (100, "fault power_off machine=worker-2"),
            (110, "kubectl scale deployment/web --replicas=4 -n shop"),
            (120, "kubectl delete pod {pod:hello} -n shop --wait=false"),
            (470, "kubectl get pod {pod:web} {pod:api} {pod:hello} -n shop"),
        ],
    ),
    "pods-by-name": (
        ClusterSpec(control_planes=1, workers=2, zones=1, seed=3),
        [
            (31, "kubectl logs {pod:web} -n shop"),
            (33, "kubectl exec {pod:api} -n shop -- hostname"),
            (35, "kubectl delete pod {pod:web} -n shop --wait=false"),
            (50, "kubectl label pod {pod:web} -n shop checked=yes"),
            (52, 'shell "kubectl get pod {pod:api} -n shop -o yaml | grep nodeName"'),
            (55, "machine add worker-3 zone=a"),
            (70, "kubectl rollout restart deployment/api -n shop"),
            (110, "kubectl describe pod {pod:api} -n shop"),
            (112, "instructor kubectl cordon worker-1"),
        ],
    ),
}


def failures(cluster: Cluster) -> list[str]:
    """The typed commands that have failed so far, each with its output."""
    facts = (change.fact for change in cluster.world.journal.recent())
    return [
        f"{each.line}: {each.text}" for each in facts if isinstance(each, TerminalPrinted) and each.exit_code
    ]


def record(spec: ClusterSpec, commands: list[tuple[int, str]]) -> Tape:
    """Give the commands to a new cluster, with names in the place of their placeholders."""
    cluster, tape = Cluster(spec), Tape(spec, release=release())
    view = ClusterView(cluster)
    for at, line in commands:
        cluster.run(seconds(at))
        command = parse_command(PLACEHOLDER.sub(lambda match: view.word(match[1]), line))
        cluster.execute(command)
        tape = tape.with_line(cluster.now, command.line())
    cluster.run(cluster.now + seconds(AFTER_LAST))
    assert not failures(cluster), failures(cluster)
    return replace(tape, end=cluster.now, digest=cluster.digest)


if __name__ == "__main__":
    [version] = sys.argv[1:]
    (FOLDER / version).mkdir(exist_ok=True)
    for name, session in SESSIONS.items():
        (FOLDER / version / f"{name}.tape.txt").write_text(record(*session).text(), encoding="utf-8")
