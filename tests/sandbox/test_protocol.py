"""Parsing and validation of the requests that a page sends."""

import pytest

from k8sarch.cluster import command_from
from k8sarch.sandbox.limits import COMMANDS_A_SECOND, COMMANDS_BURST, LINE_LETTERS_MAX, MESSAGE_BYTES_MAX
from k8sarch.sandbox.requests import Act, AddWorker, Hello, Other, Pace, RequestError, StartOver, Step, Why
from k8sarch.sandbox.web.protocol import content_of, request_from
from k8sarch.site.limits import Bucket


@pytest.mark.parametrize(
    ("content", "request_"),
    [
        ({"do": "hello"}, Hello(None)),
        ({"do": "hello", "since": 812}, Hello(812)),
        ({"do": "hello", "since": True}, Hello(None)),
        (
            {"do": "inject", "fault": "power_off", "machine": "worker-2"},
            Act(command_from("fault power_off machine=worker-2")),
        ),
        (
            {"do": "heal", "fault": "kill_process", "machine": "cp-1", "process": "etcd"},
            Act(command_from("heal kill_process machine=cp-1 process=etcd")),
        ),
        (
            {"do": "kubectl", "line": "scale deployment web --replicas=5"},
            Act(command_from("kubectl scale deployment web --replicas=5")),
        ),
        (  # several lines stay one line of the tape
            {"do": "kubectl", "line": "get pods\nfault power_off machine=worker-2"},
            Act(command_from('shell "kubectl get pods\\nfault power_off machine=worker-2"')),
        ),
        ({"do": "interrupt", "line": "get pods -w"}, Act(command_from('interrupt "kubectl get pods -w"'))),
        ({"do": "add_worker", "zone": "a"}, AddWorker("a")),
        ({"do": "remove_worker", "machine": "worker-3"}, Act(command_from("machine remove worker-3"))),
        ({"do": "pace", "speed": 60}, Pace(speed=60)),
        ({"do": "pause"}, Pace(paused=True)),
        ({"do": "step", "what": "event", "back": False}, Step("event", back=False)),
        ({"do": "why", "of": "pods/shop/web-1"}, Why("pods/shop/web-1")),
        ({"do": "start_over"}, StartOver()),
        ({"do": "predict", "value": 3}, Other("predict", {"do": "predict", "value": 3})),
    ],
)
def test_valid_requests_are_parsed(content, request_):
    assert request_from(content) == request_


def test_script_includes_the_lesson_files_that_it_names():
    files = {"web.yaml": "kind: Pod", "db.yaml": "kind: Pod"}

    def sent(line: str) -> str:
        return request_from({"do": "kubectl", "line": line}, files).command.line()

    assert sent("apply -f web.yaml") == 'kubectl apply -f web.yaml [{"kind":"Pod"}]'
    assert sent("cat web.yaml") == 'shell ["cat web.yaml",{"web.yaml":"kind: Pod"}]'
    line = "kubectl apply -f web.yaml && kubectl get pods"
    assert sent(line) == f'shell ["{line}",{{"web.yaml":"kind: Pod"}}]'
    assert command_from(sent(line)).line() == sent(line)


@pytest.mark.parametrize(
    "content",
    [
        {"do": "inject", "fault": "meteor", "machine": "worker-2"},
        {"do": "inject", "fault": "power_off"},
        {"do": "inject", "fault": "power_off", "machine": "worker-2 process=etcd"},
        {"do": "inject", "fault": "power_off", "machine": 7},
        {"do": "inject", "fault": "kill_process", "machine": "cp-1"},
        {"do": "kubectl", "line": ""},
        {"do": "kubectl", "line": "get pods\rfault power_off machine=worker-2"},
        {"do": "kubectl", "line": "x" * (LINE_LETTERS_MAX + 1)},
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
        request_from(content)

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
        content_of(text, None)


def test_binary_messages_are_refused():
    with pytest.raises(RequestError):
        content_of(None, b"\x00\xff")


def test_message_at_the_size_limit_is_accepted():
    text = '{"do": "hello", "padding": ""}'
    padded = text[:-2] + "x" * (MESSAGE_BYTES_MAX - len(text)) + '"}'

    assert len(padded) == MESSAGE_BYTES_MAX
    assert content_of(padded, None)["do"] == "hello"


def test_token_bucket_allows_a_burst_and_then_the_rate():
    bucket = Bucket(COMMANDS_A_SECOND, COMMANDS_BURST)

    assert [bucket.takes(100.0) for _ in range(COMMANDS_BURST + 1)] == [True] * COMMANDS_BURST + [False]
    assert [bucket.takes(101.0) for _ in range(COMMANDS_A_SECOND + 1)] == [True] * COMMANDS_A_SECOND + [False]
