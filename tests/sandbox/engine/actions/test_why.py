"""Responses to `why` and `caused`: causal chains, as of the instant shown."""

from uuid import UUID

import pytest

from k8sarch.cluster import ClusterSpec, Tape, parse_command, seconds
from k8sarch.sandbox.projection import why
from k8sarch.sandbox.protocol.requests import Caused, RequestError, Why
from tests.support.protocol import parse_content
from tests.support.workers import WARM_UP, new_worker


@pytest.fixture(scope="module")
def lost():
    """A sandbox 400 s after worker-2 lost its power."""
    worker = new_worker()
    sandbox = worker.open(UUID(int=7), Tape(ClusterSpec(seed=7)), WARM_UP)
    line = "fault power_off machine=worker-2"
    worker.execute(sandbox, parse_command(line))
    worker.run_until(sandbox, sandbox.cluster.now + seconds(400))
    return worker, sandbox


def text_of(part) -> str:
    """Return all text in a response, without its references."""
    if isinstance(part, dict):
        return " ".join(text_of(value) for key, value in part.items() if key not in ("of", "about", "timer"))
    if isinstance(part, list):
        return " ".join(map(text_of, part))
    return part if isinstance(part, str) else ""


def test_typed_commands_are_quoted_unchanged(lost):
    _, sandbox = lost
    key = next(key for key in sandbox.projection.shop_pods if key.startswith("shop/web-"))
    typed = f"You typed: kubectl delete pod {key}"

    assert sandbox.projection.insert_pod_names(typed) == typed
    assert (
        sandbox.projection.insert_pod_names(f"{key} is late")
        == f"{sandbox.projection.get_pod_name(key)} is late"
    )


def test_links_name_the_component_that_acted(lost):
    worker, sandbox = lost
    key = next(key for key, pod in sandbox.projection.tables["pods"].items() if pod["replaces"])

    links = worker.explain_state(sandbox, f"pods/{key}")["links"]

    assert {link["component"] for link in links if link["glyph"] == "you"} == {""}
    assert {"controller-manager", "scheduler", "kubelet"} <= {link["component"] for link in links}


def test_chain_of_a_replacement_names_old_and_new_pod(lost):
    worker, sandbox = lost
    pods = sandbox.projection.tables["pods"]
    key = next(key for key, pod in pods.items() if pod["replaces"])
    new, old = (each.removeprefix("shop/") for each in (key, pods[key]["replaces"]))
    answer = worker.explain_state(sandbox, f"pods/{key}")
    sentences = [link["message"] for link in answer["links"]]

    assert answer["of"] == f"pods/{key}" and answer["title"].startswith(f"Why is {new} ready on worker-")
    assert f"The scheduler bound {new} to {pods[key]['node']}" in sentences
    assert f"The ReplicaSet controller created {new}, because it had 2 of 3" in sentences
    assert f"Taint eviction deleted {old}: 300 s of toleration ended" in sentences


def test_effects_of_a_power_cut_count_the_new_pods(lost):
    worker, sandbox = lost
    command = worker.explain_state(sandbox, "machines/worker-2")["command"]
    tree = worker.list_consequences(sandbox, f"change/{command}")

    assert tree["kind"] == "caused" and dict(map(tuple, tree["counts"]))["pods created"] == 2
    assert tree["tree"]["message"] == "You cut the power of worker-2"


def test_why_in_the_past_answers_for_that_instant(lost):
    worker, sandbox = lost
    end = sandbox.cluster.now
    worker.seek(sandbox, end - seconds(380))
    while sandbox.timeline.seek is not None:
        list(worker.run_in_slices([sandbox], float("inf")))
    try:
        node = why.explain_state(sandbox.cluster, sandbox.projection, "nodes/worker-2")
        assert node["title"] == "Why does the cluster believe worker-2 is Ready=True?"
        assert node["message"].startswith("This belief is wrong")
        assert all(link["at"] <= sandbox.cluster.now for link in node["links"])
        assert node["links"][-1]["message"] == "You cut the power of worker-2"
    finally:
        worker.seek(sandbox, end)
        while sandbox.timeline.seek is not None:
            list(worker.run_in_slices([sandbox], float("inf")))


def test_why_and_caused_requests_validate_their_reference():
    assert parse_content({"do": "why", "of": "field/nodes/worker-1/spec.taints"}) == Why(
        "field/nodes/worker-1/spec.taints"
    )
    assert parse_content({"do": "caused", "of": "change/12"}) == Caused("change/12")
    for content in (
        {"do": "caused"},
        {"do": "caused", "of": 12},
        {"do": "caused", "of": "a b"},
        {"do": "why", "of": "x" * 401},
    ):
        with pytest.raises(RequestError):
            parse_content(content)


@pytest.mark.parametrize(
    "of", ["change/0", "change/x", "pods/shop/none", "change/" + "9" * 390, "../../etc", "change/-5"]
)
def test_unknown_reference_is_reported_as_missing(lost, of):
    worker, sandbox = lost

    assert worker.list_consequences(sandbox, of)["missing"]
    assert worker.explain_state(sandbox, of)["missing"]
