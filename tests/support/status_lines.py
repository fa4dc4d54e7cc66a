"""Compares a status line with the cluster, sentence by sentence.

The checks write their sentences from the projection and the evidence. Here each is compared with the
machines, the processes, etcd, the tape and the journal. A sentence that no entry of CLAIMS knows is an error.
"""

import re
from collections.abc import Callable
from fnmatch import fnmatchcase

from k8sarch.cluster import RESOURCES, condition_status, parse_command, seconds, value_at
from k8sarch.cluster.kernel.component import FROZEN, RUNNING
from k8sarch.explain import ClusterView
from k8sarch.sandbox.checks import Part

PLURALS = {resource.kind: resource.plural for resource in RESOURCES}
PROGRAMS = {"The API server": "api-server"}
CLAIMS: list[tuple[re.Pattern[str], Callable[..., object]]] = []


class Truth(ClusterView):
    """The cluster of a learner, with the open part and the instant at which it began."""

    def __init__(self, sandbox, part: Part, since: int) -> None:
        super().__init__(sandbox.cluster)
        self.tape, self.part = sandbox.tape, part
        self.since = sandbox.cluster.spec.arrival if part.is_early else since

    def facts(self, name: str, since: int = 0, /, **where: str) -> list:
        changes = (each for each in self.world.journal.recent() if type(each.fact).__name__ == name)
        return [
            each.fact
            for each in changes
            if each.at >= since and all(fnmatchcase(str(getattr(each.fact, k)), v) for k, v in where.items())
        ]

    def named(self, resource: str, pattern: str, namespace: str | None = None) -> list[dict]:
        found = self.objects(resource, namespace)
        return [each for each in found if fnmatchcase(each["metadata"]["name"], pattern)]

    def states(self, program: str, machine: str | None = None) -> list:
        name = PROGRAMS.get(program, program.removeprefix("The "))
        return [each.alive for each in self.processes(name) if machine in (None, each.machine.name)]

    def lately(self, name: str) -> list:
        return self.facts(name, self.cluster.now - seconds(5) + 1)

    def answers(self) -> list:
        """What the terminal has shown of that which the part looks for."""
        asked = self.part.arguments
        where = {"line": asked.get("line", "*"), "exit_code": asked.get("exit_code", "*")}
        found = self.facts("TerminalPrinted", self.since, **where)
        return [each for each in found if asked.get("text", "") in each.text]


def claim(pattern: str, is_true: Callable[..., object]) -> None:
    """`is_true` gets the Truth and the groups of the pattern."""
    CLAIMS.append((re.compile(f"(?:{pattern})(?: |$)"), is_true))


def false_sentence(message: str, truth: Truth) -> str:
    """Return the message from its first sentence that is false or unknown, or ""."""
    for _, reason in truth.part.instead:  # these say what a command means, not how the cluster stands
        message = message.replace(f" {reason}", "")
    message = message.replace(truth.part.done.removesuffix(".") + ", but", "It is reached, but")
    while message:
        found = next(((match, test) for pattern, test in CLAIMS if (match := pattern.match(message))), None)
        if found is None or not found[1](truth, *found[0].groups()):
            return message
        message = message[found[0].end() :]
    return ""


def was_given(truth: Truth, told: str) -> bool:
    given = (parse_command(line).describe() for _, line in truth.tape.lines)
    told = told.replace("typed `", "typed: ").removesuffix("`").removesuffix(" …")
    return any(each.startswith(told) for each in given)


def have_power(truth: Truth, names: str, no: str | None) -> bool:
    return all(truth.world.machines[name].power != bool(no) for name in re.split(", | and ", names))


def pods_are(truth: Truth, app: str, states: str) -> bool:
    pods = truth.named("pods", app) or truth.named("pods", f"{app}-*")
    told = {state: int(count) for count, state in re.findall(r"(\d+) (not ready|\w+)", states)}
    staying = [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]
    ready = sum(condition_status(pod, "Ready") == "True" for pod in staying)
    counts = sum(told.values()), told.get("ready", 0), told.get("Terminating", 0)
    # the same app can run in two namespaces
    is_one = len({pod["metadata"]["namespace"] for pod in pods}) == 1
    return counts == (len(pods), ready, len(pods) - len(staying)) or not is_one


def has_fields(truth: Truth, kind: str, name: str, **fields: str) -> bool:
    paths = {"replicas": ".spec.replicas", "image": ".spec.template.spec.containers[0].image"}
    return any(
        all((value_at(paths.get(key, f".status.{key}"), each) or "0") == told for key, told in fields.items())
        for each in truth.named(PLURALS[kind], name)
    )


def node_is(truth: Truth, name: str, state: str, closed: str | None) -> bool:
    [node] = truth.named("nodes", name)
    ready = {"Ready": "True", "NotReady": "False"}.get(state, state)
    return condition_status(node, "Ready") == ready and node["spec"].get("unschedulable", False) == bool(
        closed
    )


def counted(truth: Truth, label: str, found: str, count: str) -> bool:
    asked = truth.part.arguments
    if truth.part.check == "recorded":
        facts = truth.facts(asked["fact"], truth.since, **asked.get("where", {}))
        actual = len({getattr(each, asked["each"]) for each in facts} if "each" in asked else facts)
    else:
        namespace, _, name = asked["name"].rpartition("/")
        values = {
            path: [one] if isinstance(one, str) else one for path, one in asked.get("values", {}).items()
        }
        actual = sum(
            all(any(fnmatchcase(value_at(path, each), one) for one in values[path]) for path in values)
            for each in truth.named(asked["resource"], name, namespace or None)
        )
    return label == asked["counted"] and min(actual, int(count)) == int(found)


def waiting(truth: Truth, what: str, found: str) -> bool:
    pods = truth.named("pods", "web-*", "shop")
    pending = [pod for pod in pods if pod["status"]["phase"] == "Pending"]
    return sum(bool(pod["spec"].get("nodeName")) == (what == "container") for pod in pending) >= int(found)


def has_deleted(truth: Truth, app: str) -> bool:
    marked = truth.facts("ObjectStored", truth.since, name=f"{app}-*", what="marked for deletion*")
    return any(not each.by.startswith("system:") for each in marked)


def ran_again(truth: Truth, program: str) -> bool:
    name = PROGRAMS.get(program, program.removeprefix("The "))
    began = (truth.facts(fact, truth.since, process=name) for fact in ("ProcessStarted", "ProcessThawed"))
    return any(began) or bool(truth.facts("MachineCameUp", truth.since))


def is_slow(truth: Truth, within: str) -> bool:
    return any(each.latency > int(within) * 1_000 for each in truth.lately("RequestAnswered"))


def is_running(truth: Truth) -> bool:
    kubectl = truth.cluster.workstation_process("kubectl")
    return bool(kubectl.running or kubectl.scripts)


def leads(truth: Truth, program: str) -> list[str]:
    return [
        each.machine.name for each in truth.processes(program) if each.alive == RUNNING and is_leader(each)
    ]


def is_leader(process) -> bool:
    return process.state.role == "leader" if process.name == "etcd" else process.election.leads


PROGRAM = r"(The API server|The [a-z-]+|kube-proxy)"

# What to do
claim(r"Wait until \d+ s have passed\.|Start it again\.|This has to last for \d+ s\.", lambda t: True)
claim(r"Try it again, or go back to its start\.|Read the evidence again\.", lambda t: True)
claim(r"Stop only one of its programs\.", lambda t: t.part.check == "process_down")
claim(
    r"A crash is followed by a restart\.|The program has to stay down\.",
    lambda t: t.part.check == "process_down",
)
claim(r"The step should be done by now\.", lambda t: t.cluster.now - t.since > t.part.takes)

# What the learner did
claim(
    r"(?:It is reached, but you|You) removed (?:a security rule|the [a-z ]+|a node with [a-z ]+)\.",
    lambda t: not all(t.named(key.split("/")[0], key.split("/")[-1]) for key, _ in t.part.keep),
)
claim(r"You still have to delete one of the (\S+) pods\.", lambda t, app: not has_deleted(t, app))
claim(
    r"(You typed `[^`]+`|You [^`.]+?)"
    r"(?: before its step began|, which differs from the instructions"
    r"|, but left out another command of that step)?\.",
    was_given,
)
claim(r"That is not the cause\.", lambda t: t.facts("CommandGiven", t.since, line="say *"))
claim(r"That repair does not fit the cause\.", lambda t: t.facts("CommandGiven", t.since, line="heal *"))

# Rounds
claim(r"The last move was wrong\.", lambda t: t.cluster.rounds.state == "failed")
claim(
    r"Round (\d) has (not )?begun\.", lambda t, number, no: t.cluster.rounds.number == int(number) - bool(no)
)

# The terminal
claim(r"Your command has not ended yet\.", is_running)
claim(r"The output that you need has not appeared yet\.", lambda t: not t.answers())
claim(
    r"`([^`]+?)(?: …)?` does not show what you need\.",
    lambda t, line: (
        not t.answers() and any(each.line.startswith(line) for each in t.facts("TerminalPrinted"))
    ),
)
claim(r"Answers so far: (\d) of \d\.", lambda t, found: len(t.answers()) == int(found))
claim(
    r"kubectl has not (failed|succeeded) yet\.",
    lambda t, how: (
        not t.facts("TerminalPrinted", t.since, line="*kubectl*", exit_code="1" if how == "failed" else "0")
    ),
)
claim(
    r"New pieces of evidence: (\d) of 2\.",
    lambda t, found: len(t.facts("TerminalPrinted", t.since)) >= int(found),
)

# Visitors
claim(r"Requests have failed in the last 5 s\.", lambda t: t.lately("RequestFailed"))
claim(r"Visitors have waited for more than (\d+) ms in the last 5 s\.", is_slow)
claim(
    r"No request has failed(?: or taken more than (\d+) ms)? in the last 5 s\.",
    lambda t, within: not t.lately("RequestFailed") and not (within and is_slow(t, within)),
)

# Machines and their programs
claim(r"((?:(?:cp|worker)-\d(?:, | and )?)+) ha(?:s|ve) (no )?power\.", have_power)
claim(r"etcd on (\S+) leads\.", lambda t, machine: t.etcd_leader() == machine)
claim(r"etcd has no working leader\.", lambda t: not leads(t, "etcd"))
claim(r"No running (\S+) leads\.", lambda t, program: not leads(t, program))
claim(r"The (\S+) on (\S+) leads\.", lambda t, program, machine: machine in leads(t, program))
claim(r"The (\S+) on (\S+) is frozen\.", lambda t, program, machine: t.states(program, machine) == [FROZEN])
claim(r"No member of etcd runs\.", lambda t: not t.etcd_members())
claim(
    rf"{PROGRAM}(?: on (\S+))? is (?:still )?running\.", lambda t, *place: set(t.states(*place)) == {RUNNING}
)
claim(rf"{PROGRAM} on (\S+) is not running\.", lambda t, *place: RUNNING not in t.states(*place))
claim(
    rf"{PROGRAM} (?:is down|has been down for more than \d+ s)\.",
    lambda t, name: RUNNING not in t.states(name),
)
claim(rf"{PROGRAM}(?: on \S+)? (?:ran again before|was down for only) .+?\.(?!\d)", ran_again)
claim(
    r"(\S+) was not the leader of etcd\.|When (\S+) lost its power, no pod was left there\.",
    lambda t, *names: t.facts("MachineWentDown", t.since, machine=next(filter(None, names))),
)
claim(
    r"(\S+) came back before its pods were deleted, so there was nothing to replace\.",
    lambda t, machine: t.facts("MachineCameUp", t.cluster.spec.arrival, machine=machine),
)
claim(
    r"The load balancer (?:uses every API server|leaves out (.+?))\.",
    lambda t, out: all(
        (len(t.facts("BackendDown", backend=f"{name}/*")) > 0) for name in re.findall(r"cp-\d", out or "")
    ),
)
claim(r"The rules of (\S+) are not up to date\.", lambda t, machine: t.part.check == "rules_current")

# Objects
claim(r"There is no pod of (\S+) in (\S+)\.", lambda t, app, place: not t.named("pods", f"{app}*", place))
claim(
    r"There is no ([A-Z]\w+)(?: (?!in )(\S+))??(?: in (\S+))?\.",
    lambda t, kind, name, place: not t.named(PLURALS[kind], name or "*", place),
)
claim(r"Pods of (\S+): ([^.]+)\.", pods_are)
claim(
    r"The (\w+) (\S+) asks for (\d+) pods? with the image `(\S+)`, "
    r"and reports (\d+) ready and (\d+) up to date\.",
    lambda t, kind, name, *told: has_fields(
        t,
        kind,
        name,
        **dict(zip(("replicas", "image", "readyReplicas", "updatedReplicas"), told, strict=True)),
    ),
)
claim(
    r"The Job (\S+) reports (\d+) active, (\d+) failed and (\d+) succeeded pods\.",
    lambda t, name, active, failed, done: has_fields(
        t, "Job", name, active=active, failed=failed, succeeded=done
    ),
)
claim(r"The Node (\S+) is (Ready|NotReady|Unknown)(, and takes no new pods)?\.", node_is)
claim(
    r"The (\w+) (\S+) (?:exists|(is being deleted))\.",
    lambda t, kind, name, going: any(
        ("deletionTimestamp" in each["metadata"]) == bool(going) for each in t.named(PLURALS[kind], name)
    ),
)
claim(
    r"Nothing has replaced the pod\.",
    lambda t: not t.facts("ObjectStored", t.since, resource="pods", verb="created"),
)
claim(r"New pods that wait for a (node|container): (\d) of \d\.", waiting)
claim(
    r"Lost pods that the cluster has deleted: (\d+) of \d+\.",
    lambda t, found: len(t.facts("ObjectStored", resource="pods", what="marked for deletion*")) >= int(found),
)
claim(r"([A-Z][^:]+(?::deployer`)?): (\d+) of (\d+)\.", counted)
