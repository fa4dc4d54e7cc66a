"""The rows of the Objects scene."""

import json

import pytest

from k8sarch.explain.scenes import objects
from k8sarch.sandbox.engine.jobs.trial import Trial
from tests.support.scenes import lesson_stops
from tests.support.workers import SMALL


def rows(trial, focus="", *, hides=False):
    return objects.build_tables(trial.sandbox.cluster, focus, hides=hides)


def at_stop(number, words):
    return next(trial for trial, point in lesson_stops(number) if words in point["message"])


def shop(*lines):
    return Trial(SMALL.plain(), None, ["run 30s", *lines], {})


def test_a_scaled_workload_has_its_previous_count_and_the_plan_of_its_controller():
    tables = rows(shop("kubectl scale deployment web --replicas=4 -n shop", "run 1s"))
    web = tables["objects"]["object/deployments/shop/web"]
    assert (web["wants"], web["was"][0]) == (4, 3)
    assert tables["objects"]["services/shop/web"]["targets"] == ["object/deployments/shop/web"]
    plans = [plan for plan in tables["controllers"].values() if plan["controller"] == "replicaset"]
    assert plans[0]["steps"][0] == (1, "create", "pods")


def test_rows_do_not_change_at_rest():
    trial = shop("run 30s")
    before = json.dumps(rows(trial))
    trial.play(["run 60s"])
    assert json.dumps(rows(trial)) == before


@pytest.mark.parametrize("focus", ["/", "pods/*", "object/nothing/x", "machines/worker-1"])
def test_a_focus_that_names_no_object_changes_nothing(focus):
    trial = shop()
    assert rows(trial, focus) == rows(trial)


def test_a_refusal_is_shown_unless_the_cluster_hides_its_cause():
    trial = shop(
        "kubectl create quota small --hard=pods=7 -n shop",
        "run 1s",
        "kubectl scale deployment web --replicas=4 -n shop",
        "run 1s",
    )
    refusals = [row["refusal"] for row in rows(trial)["objects"].values() if "refusal" in row]
    assert [each.partition(",")[0] for each in refusals] == ["exceeded quota: small"]
    assert "exceeded" not in json.dumps(rows(trial, hides=True))


@pytest.mark.slow
def test_an_incident_shows_the_webhook_only_to_somebody_who_asks_for_it():
    trial = at_stop("8.4", "start")
    hidden = json.dumps(rows(trial, hides=True))
    assert "pod-policy" not in hidden
    assert "failed calling" not in hidden
    assert "failed calling webhook" in json.dumps(
        rows(trial, "object/validatingwebhookconfigurations/*", hides=True)
    )


@pytest.mark.slow
def test_a_claim_keeps_its_disk_after_its_pod_is_gone():
    tables = rows(at_stop("4.4", "end"))
    assert "shop/postgres-2" not in tables["pods"]
    assert tables["objects"]["object/persistentvolumeclaims/shop/data-postgres-2"]["disk"]["state"] == "local"


@pytest.mark.slow
def test_a_file_follows_its_config_map_and_a_variable_does_not():
    pods = rows(at_stop("5.5", "have updated the files"))["pods"]
    reads = next(row["reads"] for key, row in pods.items() if key.startswith("shop/greeter-"))
    assert [(each["how"], each["value"], each["old"]) for each in reads] == [
        ("variable", "hello", True),
        ("file", "blue", False),
    ]


def test_the_value_of_a_secret_is_never_sent():
    trial = shop(
        "kubectl create secret generic login --from-literal=password=hunter2 -n shop",
        "run 1s",
        "kubectl set env deployment/db --from=secret/login -n shop",
        "run 20s",
    )
    text = json.dumps(rows(trial))
    assert '"name": "PASSWORD"' in text
    assert "hunter2" not in text
    assert "aHVudGVyMg" not in text
