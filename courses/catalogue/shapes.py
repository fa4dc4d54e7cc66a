"""The machines and components of a lesson's cluster that a learner can pick in the picture.

References have the form "machines/cp-2" or "components/worker-1/kubelet" and come in drawing order.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from itertools import chain

from courses.catalogue.questions import Question
from k8sarch.components import COMPONENTS, NAMES, named_by

PROGRAMS: dict[str, tuple[str, ...]] = {
    "cp": ("etcd", "api-server", "scheduler", "controller-manager"),
    "worker": ("kubelet", "runtime", "kube-proxy"),
}
MACHINE = re.compile(r"\b(cp|worker)-\d+\b")


def all_shapes(spec: Mapping[str, object]) -> Iterable[str]:
    """Every machine of the cluster, then every component."""
    counts = (("cp", "control_planes", 3), ("worker", "workers", 4))
    machines = [
        (role, f"{role}-{number}")
        for role, key, default in counts
        for number in range(1, int(str(spec.get(key, default))) + 1)
    ]
    programs = dict(PROGRAMS)
    if spec.get("system_pods") == "all" or spec.get("start") == "machines":  # only then are they drawn
        programs["cp"] += ("kubelet", "runtime")
    return chain(
        (f"machines/{machine}" for _, machine in machines),
        (f"components/{machine}/{program}" for role, machine in machines for program in programs[role]),
    )


def choices_for(question: Question, spec: Mapping[str, object]) -> tuple[str, ...]:
    """The shapes that can be picked for `question` in a cluster with that spec."""
    return filter_shapes(all_shapes(spec), question.among)


def filter_shapes(shapes: Iterable[str], patterns: Sequence[str]) -> tuple[str, ...]:
    return tuple(shape for shape in shapes if any(fnmatchcase(shape, pattern) for pattern in patterns))


def name_of(shape: str) -> str:
    """The name that people read: "cp-2", "API server of cp-1"."""
    kind, _, rest = shape.partition("/")
    if kind in ("machines", "pods"):
        return rest.rpartition("/")[2]
    machine, _, program = rest.partition("/")
    return f"{COMPONENTS[program].name if program in COMPONENTS else program} of {machine}"


def pattern_from_sentence(message: str) -> str:
    """A pattern for the component that a sentence names first, or for its machine; "" if it names neither."""
    program = NAMES.search(message)
    machine = MACHINE.search(message)
    if not program:
        return f"machines/{machine[0]}" if machine else ""
    name = named_by(program).key
    runs_on_machine = machine is not None and name in PROGRAMS[machine[1]]
    return f"components/{machine[0] if machine and runs_on_machine else '*'}/{name}"


def why_wrong(wrong: Iterable[tuple[str, str]], shape: str) -> str:
    """The misconception or the reason of the first pattern that matches a wrong pick, or ""."""
    return next((text for pattern, text in wrong if fnmatchcase(shape, pattern)), "")
