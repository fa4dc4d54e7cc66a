"""Proposes checks from the difference between a broken and a repaired cluster.

Each candidate runs in both. It is proposed if it fails in the first and passes in the second. Objects that
have an owner have generated names, so they are checked through that owner.
"""

import re
import shlex
from collections.abc import Iterator
from glob import escape
from itertools import islice, product
from typing import Any, TypedDict

from courses.authoring import texts
from courses.authoring.objects import Objects, key_of, objects_in
from courses.catalogue import yaml_text
from courses.catalogue.exercise_format import Check as WrittenCheck
from courses.catalogue.shortcuts import describe_object, format_arguments, list_shortcuts
from k8sarch.cluster import Automation, Document, value_at
from k8sarch.sandbox.checks.exercises import UNIQUE, Criteria, Requirement
from k8sarch.sandbox.checks.headless import HeadlessCluster

WORKS, STATE, HARM = "works", "state", "harm"
CANDIDATES_MAX = 20  # of each group
WORKLOADS = {"Deployment": "readyReplicas", "StatefulSet": "readyReplicas", "DaemonSet": "numberReady"}
CONDITIONS = {"Node": "Ready", "Pod": "Ready", "Job": "Complete"}
AUTOMATIC = re.compile(
    r"(Event|Lease|Endpoints|CSINode|VolumeAttachment|IPAddress)/.*|ServiceAccount/default"
    r"|ConfigMap/(kube-root-ca.crt|cluster-info)|PersistentVolume/pvc-.*|Secret/bootstrap-token-.*"
)
GENERATED_FIELD = re.compile(r"uid|clusterIP|podCIDR|volumeName|timeAdded|kube-api-access|annotations.*\.io/")
WORD = re.compile(r"[\w./:@-]+")
NEW_POD = (
    f"kubectl create deployment {UNIQUE} --image=nginx -n default"
    f" && kubectl rollout status deployment/{UNIQUE} -n default --timeout=40s"
)
Check = dict[str, Any]  # as in the exercise format


class Proposal(TypedDict):
    group: str
    check: Check
    is_ticked: bool


def propose_checks(broken: HeadlessCluster, repaired: HeadlessCluster, solution: str) -> list[Proposal]:
    """Propose checks that pass only in the repaired cluster. This changes both clusters.

    A check that would reveal the cause is preselected only if there is no other. The checks that refuse
    shortcuts are all preselected.
    """
    before, after = objects_in(broken.cluster), objects_in(repaired.cluster)
    works = list(islice(_behaviour_checks(before, after, repaired), CANDIDATES_MAX))
    state = list(islice(_state(before, after, solution), CANDIDATES_MAX))
    proposals = [Proposal(group=WORKS, check=check, is_ticked=is_ticked) for check, is_ticked in works]
    proposals += [Proposal(group=STATE, check=check, is_ticked=is_ticked) for check, is_ticked in state]
    new_pod = Proposal(
        group=WORKS, check={"say": "A new Deployment gets its pod.", "probe": NEW_POD}, is_ticked=False
    )
    proposals.append(new_pod)
    shortcuts = list_shortcuts(broken.initial, broken.removed, repaired.objects)
    harms = [Proposal(group=HARM, check=shortcut.check, is_ticked=True) for shortcut in shortcuts]
    harms = _select(harms[:CANDIDATES_MAX], repaired, are_met=True)
    proposals = _select(_select(proposals, repaired, are_met=True), broken, are_met=False)
    # It would refuse a repair of the one workload that the task is about, such as a toleration.
    new_pod["is_ticked"] = not any(
        proposal["is_ticked"] and proposal["group"] == WORKS for proposal in proposals
    )
    if not any(proposal["is_ticked"] for proposal in proposals):
        for proposal in proposals:
            proposal["is_ticked"] = True
    return proposals + harms


def _select(proposals: list[Proposal], cluster: HeadlessCluster, *, are_met: bool) -> list[Proposal]:
    """Run the checks, and return the proposals with this outcome."""
    requirements = tuple(_requirement(proposal["check"]) for proposal in proposals)
    outcomes = cluster.assess(Criteria(requirements, "", 0, tuple(Automation))).outcomes
    return [proposal for proposal, is_met in zip(proposals, outcomes, strict=True) if is_met == are_met]


def _requirement(check: Check) -> Requirement:
    return WrittenCheck.model_validate(yaml_text.read(texts.write(check))).to_requirement()


def _is_named_by_a_person(document: Document) -> bool:
    metadata = document["metadata"]
    has_owner = any(owner["kind"] != "Node" for owner in metadata.get("ownerReferences") or ())
    is_automatic = AUTOMATIC.fullmatch(f"{document['kind']}/{metadata['name']}")
    return not (has_owner or is_automatic or metadata.get("generateName"))


def _get_command(document: Document, path: str) -> str:
    return f"kubectl get {format_arguments(document)} -o jsonpath={shlex.quote(f'{{{path}}}')}"


def _behaviour_checks(
    before: Objects, after: Objects, repaired: HeadlessCluster
) -> Iterator[tuple[Check, bool]]:
    """Yield each check, and whether to preselect it. One of a system component would reveal the cause."""
    yield (
        {"say": "The API server answers.", "probe": "kubectl get namespace default --request-timeout=5s"},
        True,
    )
    if repaired.cluster.spec.app == "shop":
        yield {"say": "The shop answers its visitors.", "visitors": 10}, True
    for key, document in after.items():
        kind, namespace, _name = key
        if not _is_named_by_a_person(document) or (
            not before and (namespace.startswith("kube-") or "Role" in kind)
        ):
            continue
        if document.get("status") != before.get(key, {}).get("status"):
            yield from ((check, namespace != "kube-system") for check in _health_checks(document))
        if kind == "Service" and document["spec"].get("selector") and namespace != "kube-system":
            yield from ((check, True) for check in _service_checks(document))
        if kind in ("RoleBinding", "ClusterRoleBinding"):
            reference = document["roleRef"]
            role = (reference["kind"], namespace if reference["kind"] == "Role" else "", reference["name"])
            if role in after and (document, after[role]) != (before.get(key), before.get(role)):
                yield from ((check, True) for check in islice(_permission_checks(document, after[role]), 6))


def _health_checks(document: Document) -> Iterator[Check]:
    kind, name, arguments = document["kind"], describe_object(document), format_arguments(document)
    if kind in WORKLOADS and (count := document.get("status", {}).get(WORKLOADS[kind])):
        rolled_out = f"kubectl rollout status {arguments} --timeout=5s >/dev/null"
        yield {
            "say": f"The {name} is rolled out, with {count} ready pod{'s' * (count > 1)}.",
            "probe": f"{rolled_out} && {_get_command(document, f'.status.{WORKLOADS[kind]}')}",
            "prints": str(count),
        }
    elif condition := CONDITIONS.get(kind):
        probe = f"kubectl wait --for=condition={condition} {arguments} --timeout=5s"
        yield {"say": f"The {name} is {condition.lower()}.", "probe": probe}
    elif kind == "PersistentVolumeClaim":
        yield {
            "say": f"The {name} is bound.",
            "probe": _get_command(document, ".status.phase"),
            "prints": "Bound",
        }


def _service_checks(service: Document) -> Iterator[Check]:
    for port in service["spec"].get("ports", ())[:2]:
        yield {
            "say": f"The {describe_object(service)} accepts connections on port {port['port']}.",
            "probe": f"ssh cp-1 nc -z -w 2 $({_get_command(service, '.spec.clusterIP')}) {port['port']}",
        }


def _permission_checks(binding: Document, role: Document) -> Iterator[Check]:
    namespace = key_of(binding)[1]
    for subject, rule in product(binding.get("subjects") or (), role.get("rules") or ()):
        name = subject["name"]
        identity = {
            "ServiceAccount": [f"--as=system:serviceaccount:{subject.get('namespace', namespace)}:{name}"],
            "Group": ["--as=somebody", f"--as-group={name}"],
        }.get(subject["kind"], [f"--as={name}"])
        for resource, verb in product(rule.get("resources", ()), rule["verbs"]):
            words = [verb, resource, *identity, *(["-n", namespace] if namespace else ["-A"])]
            say = f"The {subject['kind']} {name} may {verb} {resource} in {namespace or 'all namespaces'}."
            yield {"say": say, "probe": f"kubectl auth can-i {shlex.join(words)}"}


def _state(before: Objects, after: Objects, solution: str) -> Iterator[tuple[Check, bool]]:
    """Yield each check, and whether it is about an object that was created or deleted."""
    solution_words = set(WORD.findall(solution))
    for key, document in (before | after).items() if before and after else ():
        if before.get(key) == after.get(key) or not _is_named_by_a_person(document):
            continue
        get = f"kubectl get {format_arguments(document)}"
        if document["kind"] == "Pod" and document["metadata"].get(
            "ownerReferences"
        ):  # it mirrors a static pod
            continue
        if key not in after:
            yield (
                {
                    "say": f"The {describe_object(document)} is gone.",
                    "probe": f"{get} --ignore-not-found",
                    "lacks": "?*",
                },
                True,
            )
        elif key not in before:
            yield {"say": f"The {describe_object(document)} exists.", "probe": get}, True
            for path, value in _fields(document):
                if value in solution_words and value != key[2]:  # the others are defaults
                    yield _field_check(document, path, value, is_there=True), True
        else:
            old, new = _fields(before[key]), _fields(document)
            for path, value in old | new:
                is_replaced = "[*]" not in path and value_at(path, document) not in ("", value)
                if ((path, value) in old) != ((path, value) in new) and not is_replaced:
                    yield _field_check(document, path, value, is_there=(path, value) in new), False
    machines = dict.fromkeys(re.findall(r"\bssh ((?:cp|worker)-\d+)", solution))
    for machine, unit in product(machines, ("kubelet", "containerd")):
        for state in ("active", "enabled"):
            probe = f"ssh {machine} systemctl is-{state} {unit}"
            yield {"say": f"On {machine}, {unit} is {state}.", "probe": probe}, False


def _fields(document: Document) -> dict[tuple[str, str], None]:
    """The (JSONPath, value) of all that a person can set, in order."""
    settable = {
        key: value
        for key, value in document.items()
        if key not in ("apiVersion", "kind", "status", "writtenBy")
    }
    settable["metadata"] = {key: document["metadata"].get(key, {}) for key in ("labels", "annotations")}
    if taints := value_at(".spec.taints[*].key", document).split():  # without those that follow its state
        user_taints = [{"key": key} for key in taints if not key.startswith("node.kubernetes.io/")]
        settable["spec"] = {**settable["spec"], "taints": user_taints}
    return dict.fromkeys(leaf for leaf in _leaves(settable, "") if not GENERATED_FIELD.search(leaf[0]))


def _leaves(value: Any, path: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, dict):
        for key in filter(re.compile(r"[\w./-]+").fullmatch, value):
            yield from _leaves(value[key], f"{path}." + key.replace(".", r"\."))
    elif isinstance(value, list | tuple):
        for item in value:
            name = str(item.get("name", "")) if isinstance(item, dict) and path.endswith(".env") else ""
            if WORD.fullmatch(name):
                yield from _leaves({**item, "name": None}, f'{path}[?(@.name=="{name}")]')
            elif path.endswith(".containers") and isinstance(item, dict):  # any name will do
                yield from _leaves({**item, "name": None}, f"{path}[*]")
            else:
                yield from _leaves(item, f"{path}[*]")
    elif value is not None and 0 < len(text := str(value).strip()) <= 100 and text.isprintable():
        yield path, text.lower() if isinstance(value, bool) else text


def _field_check(document: Document, path: str, value: str, *, is_there: bool) -> Check:
    """An entry of a list may stand anywhere in it."""
    field = re.sub(r'\[\*\]|\\|"\)\]|^\.(spec\.template\.)?(spec\.|metadata\.)?', "", path).replace(
        '[?(@.name=="', "."
    )
    say = f"The {describe_object(document)} {'has' if is_there else 'no longer has'} `{field}: {value}`."
    probe, pattern = _get_command(document, path), escape(value)
    if "[*]" in path:
        probe = f"kubectl get {format_arguments(document)} -o jsonpath={shlex.quote(f'( {{{path}}} )')}"
        pattern = f"(* {pattern} *)"
    return {"say": say, "probe": probe, "prints" if is_there else "lacks": pattern}
