"""Parsing and validation of the requests that a page sends."""

import pytest

from k8sarch.cluster import parse_command
from k8sarch.sandbox.limits import (
    COMMANDS_BURST,
    COMMANDS_PER_SECOND,
    LIFELINES_MAX,
    LINE_LENGTH_MAX,
    MANIFEST_LENGTH_MAX,
    MESSAGE_BYTES_MAX,
)
from k8sarch.sandbox.protocol import requests
from k8sarch.sandbox.protocol.commands import build_command
from k8sarch.sandbox.protocol.parsing import parse_request
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.site.limits import Bucket
from tests.support.protocol import parse_content


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ({"do": "hello", "since": 812}, requests.Hello(812)),
        ({"do": "add_worker", "zone": "a"}, requests.AddWorker("a")),
        ({"do": "pace", "speed": 60}, requests.Pace(60)),
        ({"do": "pause", "unknown": 1}, requests.Pause()),
        ({"do": "step", "what": "event", "back": False}, requests.Step("event", back=False)),
        ({"do": "compare", "with": "A"}, requests.Compare("A")),
        ({"do": "kubectl", "id": "Not an ID", "line": "get pods"}, requests.RunLine("get pods", id="")),
        (
            {"do": "component_view", "level": "messages", "of": "links/cp-1", "kinds": ["raft", "raft"]},
            requests.ComponentView("messages", "links/cp-1", kinds=("raft",)),
        ),
    ],
)
def test_valid_request_is_parsed(content, expected):
    assert parse_content(content) == expected


@pytest.mark.parametrize(
    ("content", "line"),
    [
        ({"do": "inject", "fault": "power_off", "machine": "worker-2"}, "fault power_off machine=worker-2"),
        (
            {"do": "heal", "fault": "kill_process", "machine": "cp-1", "process": "etcd"},
            "heal kill_process machine=cp-1 process=etcd",
        ),
        (
            {"do": "heal", "fault": "switch_off_controller", "controller": "replicaset"},
            "heal switch_off_controller controller=replicaset",
        ),
        ({"do": "kubectl", "line": "scale deployment web"}, "kubectl scale deployment web"),
        (  # several lines stay one line of the tape
            {"do": "kubectl", "line": "get pods\nfault power_off machine=worker-2"},
            'shell "kubectl get pods\\nfault power_off machine=worker-2"',
        ),
        ({"do": "interrupt", "line": "get pods -w"}, 'interrupt "kubectl get pods -w"'),
        ({"do": "remove_worker", "machine": "worker-3"}, "machine remove worker-3"),
        ({"do": "send_visitors", "service": "shop/api"}, "visitors shop/api"),
    ],
)
def test_request_gives_its_command(content, line):
    assert build_command(parse_content(content), files={}) == parse_command(line)


@pytest.mark.parametrize(
    "content",
    [
        {"do": "inject", "fault": "meteor", "machine": "worker-2"},
        {"do": "inject", "fault": "power_off"},
        {"do": "inject", "fault": "kill_process", "machine": "cp-1"},
        {"do": "inject", "fault": "switch_off"},
    ],
)
def test_invalid_fault_gives_no_command(content):
    request = parse_content(content)

    with pytest.raises(RequestError, match=r"\.$"):
        build_command(request, files={})


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ({"do": "fly"}, "This page cannot 'fly'."),
        ({"say": "hello"}, "The message does not say what to do."),
        ({"do": "go", "at": "41"}, "at is missing or not valid."),
        ({"do": "attend", "level": "all"}, "level must be one of: 'closer', 'map', 'crowd', 'hidden'."),
        ({"do": "approach", "seconds": 3}, "seconds must be one of: 4, 2, 0."),
        ({"do": "kubectl", "line": " "}, f"A command has 1 to {LINE_LENGTH_MAX} printable characters."),
        (
            {"do": "apply", "manifest": "a" * (MANIFEST_LENGTH_MAX + 1)},
            f"manifest has at most {MANIFEST_LENGTH_MAX} characters.",
        ),
    ],
)
def test_error_says_what_is_wrong(content, message):
    with pytest.raises(RequestError) as refusal:
        parse_content(content)

    assert str(refusal.value).startswith(message)


def test_script_includes_the_lesson_files_that_it_names():
    files = {"web.yaml": "kind: Pod", "db.yaml": "kind: Pod"}

    def sent(line: str) -> str:
        return build_command(requests.RunLine(line), files).line()

    assert sent("apply -f web.yaml") == 'kubectl apply -f web.yaml [{"kind":"Pod"}]'
    assert sent("cat web.yaml") == 'shell ["cat web.yaml",{"web.yaml":"kind: Pod"}]'
    line = "kubectl apply -f web.yaml && kubectl get pods"
    assert sent(line) == f'shell ["{line}",{{"web.yaml":"kind: Pod"}}]'
    assert parse_command(sent(line)).line() == sent(line)


@pytest.mark.parametrize(
    "content",
    [
        {"do": "inject", "fault": "power_off", "machine": "worker-2 process=etcd"},
        {"do": "inject", "fault": "power_off", "machine": 7},
        {"do": "component_view", "level": "messages", "of": "a", "between": ["a"] * (LIFELINES_MAX + 1)},
        {"do": "apply", "manifest": None},
        {"do": "kubectl", "line": ""},
        {"do": "kubectl", "line": "get pods\rfault power_off machine=worker-2"},
        {"do": "kubectl", "line": "x" * (LINE_LENGTH_MAX + 1)},
        {"do": "kubectl"},
        {"do": "pace", "speed": 7},
        {"do": "pace", "speed": True},
        {"do": "why", "of": ""},
        {"do": "why", "of": "x" * 401},
        {"do": "why", "of": ["pods"]},
    ],
)
def test_invalid_requests_are_refused(content):
    with pytest.raises(RequestError) as refusal:
        parse_content(content)

    assert str(refusal.value).rstrip().endswith(".")


@pytest.mark.parametrize(
    "text",
    [
        "",
        "{",
        "[]",
        "null",
        "7",
        '"hello"',
        '{"do": 7}',
        '{"say": "hello"}',
        "[" * 50_000,
        '{"do": "\\ud800"}',
        "x" * (MESSAGE_BYTES_MAX + 1),
        "é" * (MESSAGE_BYTES_MAX // 2 + 1),
    ],
)
def test_malformed_or_oversized_messages_are_refused(text):
    with pytest.raises(RequestError):
        parse_request(text)


def test_binary_messages_are_refused():
    with pytest.raises(RequestError):
        parse_request(None)


def test_message_at_the_size_limit_is_accepted():
    text = '{"do": "hello", "padding": ""}'
    padded = text[:-2] + "x" * (MESSAGE_BYTES_MAX - len(text)) + '"}'

    assert len(padded) == MESSAGE_BYTES_MAX
    assert parse_request(padded) == requests.Hello()


def test_token_bucket_allows_a_burst_and_then_the_rate():
    bucket = Bucket(COMMANDS_PER_SECOND, COMMANDS_BURST)

    assert [bucket.takes(100.0) for _ in range(COMMANDS_BURST + 1)] == [True] * COMMANDS_BURST + [False]
    assert [bucket.takes(101.0) for _ in range(COMMANDS_PER_SECOND + 1)] == [True] * COMMANDS_PER_SECOND + [
        False
    ]
