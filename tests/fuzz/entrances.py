"""Every way in which a visitor's input reaches a cluster, each with a function that attacks it."""

import re
import shlex
from collections.abc import Callable
from contextlib import suppress
from random import Random
from typing import Any

import orjson
import yaml

from k8sarch.cluster import StatusError, Tape, TapeError, cost, extract_typed_text, parse_spec
from k8sarch.cluster.api.resources import BY_KIND
from k8sarch.cluster.api.schema import shapes
from k8sarch.explain.completion import completions
from k8sarch.explain.manifest_fields import suggest_fields
from k8sarch.explain.manifest_problems import find_problems
from k8sarch.explain.script import PLACEHOLDER
from k8sarch.gateway import protobuf
from k8sarch.sandbox.limits import (
    CLIENT_BODY_BYTES_MAX,
    LINE_LENGTH_MAX,
    MANIFEST_LENGTH_MAX,
    TAPE_FILE_BYTES_MAX,
    TAPE_FILE_LINE_BYTES_MAX,
)
from k8sarch.sandbox.storage.tape_files import parse_tape_file
from tests.cluster.apiserver.upstream.cases import MANIFESTS
from tests.support.protobuf_bodies import RECORDED, encode_body

from . import corpus
from .mutations import NUMERALS, mutated_document, mutated_text, mutated_value
from .target import SPEC, Target

TRIES = 6  # inputs for one cluster; most of them are refused, which takes next to no time
URL_LETTERS_MAX = 16_000
STATIC_POD = {
    "containers": [{"name": "c", "image": "nginx", "volumeMounts": [{"name": "v", "mountPath": "/v"}]}],
    "volumes": [{"name": "v", "hostPath": {"path": "/etc/a", "type": "FileOrCreate"}}],
}
MESSAGES = (
    {"do": "inject", "fault": "slow_link", "machine": "worker-1", "delay": "100ms"},
    {"do": "inject", "fault": "kill_process", "machine": "worker-1", "process": "kubelet"},
    {"do": "remove_worker", "machine": "worker-2"},
    {"do": "send_visitors", "service": "shop/api"},
    {"do": "move", "line": "bind worker-1"},
    {"do": "say", "line": "The network"},
    {"do": "interrupt", "line": "get pods -w"},
    {"do": "component_view", "level": "messages", "of": "components/cp-1/etcd", "between": ["a"]},
    {"do": "scene", "name": "node", "focus": "pods/shop/web-*"},
    {"do": "read", "id": "a", "what": "object", "of": "pods/shop/web"},
    {"do": "run_until", "condition": "change", "at": 1},
    {"do": "go", "at": 1},
)


def path_of(document: dict[str, Any]) -> str:
    """The path of the collection that an object belongs to."""
    kind, version = BY_KIND.get(document["kind"]), document["apiVersion"]
    plural = kind.plural if kind else f"{document['kind'].lower()}s"
    namespace = document["metadata"].get("namespace", "default")
    scope = f"namespaces/{namespace}/" if kind is None or kind.namespaced else ""
    return f"/{'apis' if '/' in version else 'api'}/{version}/{scope}{plural}"


def filled(target: Target, line: str) -> str:
    """A line of a story, with its placeholders replaced as far as this cluster allows."""

    def word(match: re.Match[str]) -> str:
        try:
            return target.view.word(match[1])
        except LookupError:
            return "web"

    return PLACEHOLDER.sub(word, line)


def play(target: Target, lines: list[str]) -> None:
    """Play lines of a story, with short pauses."""
    for line in lines:
        if line.startswith("run "):
            target.run(1)
        else:
            target.command(filled(target, line))


def story_up_to(target: Target, random: Random, is_wanted: Callable[[str], object]) -> list[str]:
    """Play a story up to a wanted line, so that the objects exist that it refers to. Returns the rest."""
    lines = random.choice([lines for lines in corpus.stories() if any(map(is_wanted, lines))])
    place = random.choice([place for place, line in enumerate(lines) if is_wanted(line)])
    play(target, lines[:place][:10])
    return lines[place : place + 8]


def print_objects(target: Target, random: Random, kind: str) -> None:
    target.type(f"kubectl describe {kind} -A")
    target.type(f"kubectl get {kind} -A -o {random.choice(('wide', 'wide', 'yaml'))}")


def type_hostile(target: Target, random: Random, line: str) -> None:
    """Type a mutation of `line`. A text of several lines may be longer."""
    if random.random() < 0.5:
        target.type(mutated_text(line, random, LINE_LENGTH_MAX))
    else:
        target.type(mutated_text(line, random, MANIFEST_LENGTH_MAX - 2) + "\n:")


def terminal(target: Target, random: Random) -> None:
    """Commands of kubectl, and their completion."""
    line, *_ = story_up_to(
        target, random, lambda line: extract_typed_text(line) and not corpus.documents_in(line)
    )
    for _ in range(TRIES):
        type_hostile(target, random, filled(target, extract_typed_text(line)))
        type_hostile(target, random, random.choice(corpus.READS))
    unfinished = mutated_text(extract_typed_text(line), random, LINE_LENGTH_MAX)
    target.inputs.append(f"complete {unfinished}")
    target.step("a completion", completions, target.cluster, unfinished)


def scripts(target: Target, random: Random) -> None:
    """Scripts for the shell of the terminal, and for containers."""
    for number in range(TRIES // 2):
        type_hostile(target, random, corpus.LONG + random.choice(corpus.SHELL))
        length = random.choice((300, 5_000, 100_000))
        if random.random() < 0.5:
            image, command = "python:3.12", ["python", "-c", random.choice(corpus.PYTHON)]
        else:
            image, command = "bash", ["bash", "-c", corpus.LONG + random.choice(corpus.SHELL)]
        command[-1] = mutated_text(command[-1], random, length)
        spec = {"containers": [{"name": "c", "image": image, "command": command}]}
        pod = {"metadata": {"name": f"p{number}"}, "spec": spec}
        target.call("POST", "/api/v1/namespaces/default/pods", pod)
    target.run(20)
    target.type("kubectl logs p0")


def new_objects(target: Target, random: Random) -> None:
    """The objects of a story, one of them changed, and then the rest of the story."""
    line, *rest = story_up_to(target, random, corpus.documents_in)
    documents = corpus.documents_in(line)
    chosen = random.choice(documents)
    for document in documents:
        if document is chosen:
            for _ in range(TRIES):
                changed = mutated_document(document, shapes().get(document["kind"]), random)
                target.call("POST", path_of(document), changed)
        target.call("POST", path_of(document), document)
    play(target, rest)
    print_objects(target, random, chosen["kind"])


def changed_objects(target: Target, random: Random) -> None:
    """Patches of objects that components work on, and of their status."""
    play(target, story_up_to(target, random, corpus.documents_in)[:2])
    target.run(3)
    objects = [each for each in target.view.stored().values() if isinstance(each, dict) and "spec" in each]
    kind = random.choice(sorted({each["kind"] for each in objects}))
    for _ in range(TRIES):
        document = random.choice([each for each in objects if each["kind"] == kind])
        part = random.choice(("status", "status", "spec", "metadata"))
        patch = {part: {}, **document}
        patch = {part: mutated_document(patch, shapes().get(kind), random, (part,))[part]}
        path = f"{path_of(document)}/{document['metadata']['name']}{'/status' * (part == 'status')}"
        target.call("PATCH", path, patch, f"application/{random.choice(('', 'strategic-'))}merge-patch+json")
        target.run(0.5)
    target.run(12)
    print_objects(target, random, kind)


def manifests(target: Target, random: Random) -> None:
    """Manifests of all kinds, in the editor and with server-side apply."""
    document = MANIFESTS[random.choice(sorted(MANIFESTS))]
    for _ in range(TRIES // 2):
        text = mutated_text(yaml.safe_dump(document), random, MANIFEST_LENGTH_MAX)
        target.send(do="apply", id="a", manifest=text)
        target.step("the help of the editor", suggest_fields, target.cluster, text)
        target.step("the errors in the editor", find_problems, target.cluster, text)
        changed = mutated_document(document, shapes().get(document["kind"]), random)
        path = f"{path_of(document)}/{document['metadata']['name']}?fieldManager=a"
        target.call("PATCH", path, changed, "application/apply-patch+yaml")
    target.run(5)
    print_objects(target, random, document["kind"])


def requests(target: Target, random: Random) -> None:
    """Paths and queries, JSON patches, and the messages of a page."""
    for _ in range(TRIES):
        path = mutated_text(random.choice(corpus.PATHS), random, URL_LETTERS_MAX)
        target.call("GET", "%20".join(path.split()) or "/")
        copy = {
            "op": random.choice(("copy", "move", "add")),
            "from": "/spec",
            "path": "/spec/a",
            "value": [1],
        }
        patch = mutated_document(mutated_value([copy], random), None, random)
        path = "/apis/apps/v1/namespaces/shop/deployments/web"
        target.call("PATCH", path, patch, "application/json-patch+json")
        message = random.choice(MESSAGES)
        key = random.choice(sorted(message))
        target.send(**message | {key: mutated_value(message[key], random)})
    target.run(12)


def protobuf_bodies(target: Target, random: Random) -> None:
    """Bodies in protobuf. Two encoded messages in a row are one message with the items of both."""
    for _ in range(TRIES):
        pod = protobuf.parsed(protobuf.kinds()["core", "v1", "Pod"], b"")
        random.choice((pod.spec.containers, pod.spec.volumes, pod.metadata.ownerReferences)).add()
        item = pod.SerializeToString()
        pod.MergeFromString(item * random.choice((10, 20_000, CLIENT_BODY_BYTES_MAX // len(item) - 100)))
        damaged = bytearray(RECORDED)
        damaged[random.randrange(len(damaged))] = random.randrange(256)
        for content in (encode_body("v1", "Pod", pod), bytes(damaged)):
            target.inputs.append(f"protobuf {content[:200].hex()}")
            with suppress(StatusError, cost.TooExpensive), cost.budget(cost.EVENT_COST_MAX):  # as the gateway
                target.step("reading protobuf", protobuf.decoded, content)


def tapes(target: Target, random: Random) -> None:
    """Uploaded tapes. Their lines have not passed the checks of the socket."""
    lines = [line for line in random.choice(corpus.stories()) if not line.startswith("run ")][:5]
    text = Tape(parse_spec(SPEC), tuple(enumerate(lines))).text()
    for _ in range(TRIES):
        changed = mutated_text(text, random, TAPE_FILE_BYTES_MAX)
        target.inputs.append(f"tape {orjson.dumps(changed).decode()}")
        with suppress(TapeError):
            target.step("reading a tape", parse_tape_file, changed.encode(errors="replace"))
        target.command(mutated_text(filled(target, random.choice(lines)), random, TAPE_FILE_LINE_BYTES_MAX))
        target.command(f"machine add worker-{random.choice(NUMERALS)} zone=a")
    target.run(2)


def machine_tools(target: Target, random: Random) -> None:
    """Commands on a machine of the control plane."""
    for _ in range(TRIES):
        line = mutated_text(random.choice(corpus.TOOLS), random, random.choice((400, 20_000)))
        target.type(f"ssh cp-1 {shlex.quote(corpus.ETCD_ACCESS + line)}\n:")
        target.run(1)


def machine_files(target: Target, random: Random) -> None:
    """The files of a machine, and then the programs that read them."""
    machine = target.cluster.world.machines["cp-1"]
    folder = random.choice(("etc/kubernetes/manifests/", "etc/", "usr/", "var/"))
    texts = {name: text for name, text in machine.root.contents.items() if text and name.startswith(folder)}
    for name in random.sample(sorted(texts), 2):
        text = mutated_text(texts[name], random, random.choice((8_000, 200_000)))
        target.write("cp-1", f"/{name}", text)
    for number in range(TRIES):
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"p{number}"}, "spec": STATIC_POD}
        text = orjson.dumps(mutated_document(pod, shapes()["Pod"], random)).decode()
        target.write("worker-1", f"/etc/kubernetes/manifests/{number}.json", text)
    target.run(3)
    target.type(f"ssh cp-1 {random.choice(('reboot', 'systemctl restart containerd kubelet'))}")
    target.run(25)
    for line in random.sample(corpus.TOOLS, TRIES):
        target.type(f"ssh cp-1 {shlex.quote(corpus.ETCD_ACCESS + line)}")


ENTRANCES: dict[str, Callable[[Target, Random], None]] = {
    entrance.__name__: entrance
    for entrance in (
        terminal,
        scripts,
        new_objects,
        changed_objects,
        manifests,
        requests,
        protobuf_bodies,
        tapes,
        machine_tools,
        machine_files,
    )
}
