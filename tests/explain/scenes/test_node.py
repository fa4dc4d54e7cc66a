"""The rows of the Node scene."""

import json
import pickle

import pytest

from courses import catalogue
from k8sarch.explain.scenes import node
from k8sarch.sandbox.engine.jobs.trial import Trial


def after(number, *lines):
    """Return a trial in the cluster of a lesson, with its files."""
    course = catalogue.current()
    lesson = course.numbered(number)
    return Trial(course.clusters[lesson.cluster], None, lines, lesson.files)


def rows(trial, focus="", hides=False):
    return node.tables(trial.sandbox.cluster, focus, hides=hides)


def test_memory_rises_to_the_limit_before_each_kill():
    found = rows(after("5.4", "kubectl apply -f cache.yaml", "run 55s"), "pods/shop/cache-*")

    cache = found["containers"]["cache"]
    assert found["subject"]["node"]["topic"] == "memory"
    assert cache["memory"] == {"request": 128, "limit": 256}
    assert [(run["code"], run["cause"]) for run in cache["runs"]] == [(137, "memory")] * 2
    assert cache["retry"] == cache["runs"][-1]["end"] + 10_000_000
    assert max(row["memory"] for row in found["samples"].values()) >= 256


def test_of_several_pods_the_one_without_an_image_is_opened():
    trial = after("0.4", "kubectl set image deployment/web web=shop/wbe:2.1 -n shop", "run 35s")

    found = rows(trial, "workloads/shop/web")

    web = found["containers"]["web"]
    assert found["subject"]["node"]["topic"] == "pull"
    assert (web["image"], web["reason"], web["failed_pulls"]) == ("shop/wbe:2.1", "ImagePullBackOff", 3)


def test_failed_probes_outlast_the_container_that_they_killed():
    found = rows(after("5.3", "kubectl apply -f search.yaml", "run 65s"), "pods/shop/search-*")

    liveness = next(each for each in found["containers"]["search"]["probes"] if each["kind"] == "liveness")
    assert found["subject"]["node"]["topic"] == "probes"
    assert [(attempt, passed) for attempt, _, passed in liveness["changes"]] == [(0, False), (1, False)]


def test_a_file_follows_its_config_map_and_a_variable_does_not():
    trial = after("5.5", "kubectl apply -f greeter.yaml", "run 10s", "kubectl apply -f new-settings.yaml")
    trial.play(["run 70s"])

    settings = rows(trial, "pods/shop/greeter-*")["settings"].values()

    found = {row["name"]: (row["has"], row["stale"]) for row in settings}
    assert found["GREETING"] == ("hello", True)
    assert found["/etc/greeter/colour"] == ("blue", False)


def test_the_value_of_a_secret_is_not_sent():
    trial = after("5.5", "kubectl create secret generic db --from-literal=word=swordfish -n shop", "run 1s")
    trial.play(["kubectl set env deployment/web --from=secret/db -n shop", "run 40s"])

    found = rows(trial, "pods/shop/web-*")

    assert [(row["kind"], row["stale"]) for row in found["settings"].values()] == [("Secret", False)]
    assert "swordfish" not in json.dumps(found)


@pytest.mark.slow
def test_the_rules_change_during_the_pre_stop_hook():
    trial = after("5.6", "kubectl apply -f web.yaml", "run 60s", "kubectl delete pod {pod:web} -n shop")
    trial.play(["run 6s"])

    steps = rows(trial, "pods/shop/web-*")["shutdown"]["pod"]

    assert steps["marked"] <= steps["begun"] < steps["unrouted"] < steps["signalled"] < steps["exited"]
    assert steps["signalled"] - steps["begun"] == 5_000_000
    assert steps["failures"] == 0


def test_throttling_is_shown_unless_the_cluster_hides_it():
    trial = after("8.3", "run 20s")

    shown, hidden = (rows(trial, "pods/shop/api-*", hides) for hides in (False, True))

    assert shown["subject"]["node"]["topic"] == "cpu"
    assert shown["usage"]["container"]["throttled"] > 50
    assert hidden["subject"]["node"]["topic"] == "status"
    assert "throttled" not in json.dumps(hidden) and "limit" not in json.dumps(hidden)


@pytest.mark.parametrize(
    "fault", ["power_off machine=worker-2", "kill_process machine=worker-2 process=kubelet"]
)
def test_a_hidden_fault_changes_no_row(fault):
    trial = after("5.1", "run 5s")
    before = rows(trial, "machines/worker-2", hides=True)

    trial.play([f"fault {fault}", "run 5s"])

    assert rows(trial, "machines/worker-2", hides=True) == before
    assert rows(trial, "machines/worker-2")["subject"]["node"]["machine"] == "worker-2"


def test_reading_changes_nothing_and_only_the_usage_changes_at_rest():
    trial = after("5.1", "run 20s")
    world = pickle.dumps(trial.sandbox.cluster.world)
    before = rows(trial)
    assert pickle.dumps(trial.sandbox.cluster.world) == world

    trial.play(["run 30s"])

    assert {**rows(trial), "usage": None} == {**before, "usage": None}


def test_any_focus_opens_a_worker():
    trial = after("5.1")

    for focus in (
        "",
        "/",
        "*",
        "pods/",
        "pods/[",
        "machines/registry",
        "components/x/y",
        "workloads",
        "change/3",
    ):
        assert rows(trial, focus)["subject"]["node"]["machine"].startswith("worker-"), focus
