"""The script language: how lines are parsed, and that every kind of content plays them alike."""

import json

import pytest

from k8sarch.cluster import Cluster, CommandError, seconds, spec_from
from k8sarch.explain.script import (
    Execute,
    Mark,
    Runner,
    Wait,
    WaitUntil,
    attach_documents,
    parse_script,
    parse_step,
)
from k8sarch.explain.story import create_player, parse_story, play_story
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.engine.jobs.tours import record_tour
from k8sarch.sandbox.engine.jobs.trial import Trial

SPEC = {"control_planes": 1, "workers": 2, "zones": 2, "app": "none"}
SCRIPT = (
    "$ kubectl create deployment web --image=nginx",
    "until pod_ready key=default/web-*",
    "mark It runs",
    "$ echo {etcd-leader} | awk '{print}'",
    "$ fault power_off zone=b machine=worker-*",
    "run 5s",
    "$ heal",
)


@pytest.mark.parametrize(
    ("line", "step"),
    [
        ("run 30s", Wait(seconds(30))),
        ("until * is Ready*", WaitUntil("* is Ready*")),
        ("mark The zone fails", Mark("The zone fails")),
        ("echo hi", Execute("echo hi")),
        ("heal {accident}", Execute("heal {accident}")),
        ("$ ./repair.sh", Execute("./repair.sh", is_awaited=True)),
        ("until ls x; do sleep 1; done", Execute("until ls x; do sleep 1; done")),
    ],
)
def test_line_and_step_convert_to_each_other(line, step):
    assert parse_step(line) == step
    assert str(step) == line


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("run soon", "not a duration"),
        ("falt isolate machine=cp-1", "not a command"),
        ("fault melt", "no fault"),
    ],
)
def test_mistake_is_refused_before_the_script_runs(line, message):
    with pytest.raises(CommandError, match=message):
        parse_step(line)


def test_script_gives_the_same_history_as_a_story_a_lesson_an_exercise_and_a_tour():
    lesson = Trial(SPEC, None, SCRIPT, {}).sandbox.cluster

    settings = " ".join(f"{key}={value}" for key, value in SPEC.items())
    story = parse_story("\n".join([f"cluster {settings}", str(Wait(lesson.spec.arrival)), *SCRIPT]))
    player = create_player(story)
    play_story(story, player)

    exercise = HeadlessCluster.prepare(SPEC)
    exercise.play(SCRIPT)

    [shot] = json.loads(record_tour(SPEC, (), [(SCRIPT, "cluster", "")]))

    assert lesson.digest == player.cluster.digest == exercise.cluster.digest == shot["digest"]
    assert ["echo cp-1 | awk '{print}'", "cp-1"] in shot["terminal"]


def test_machine_pattern_stands_for_each_match_and_heal_ends_them():
    runner = Runner(Cluster(spec_from(SPEC)))

    runner.play_script(parse_script(["fault isolate machine=worker-*", "heal"]))

    assert [command.line() for _at, command in runner.executed] == [
        f"{verb} isolate machine=worker-{number}" for verb in ("fault", "heal") for number in (1, 2)
    ]


def test_command_gets_the_objects_of_the_files_that_it_names():
    files = {"one.yaml": "# A comment\n---\nkind: Secret\n---\nkind: Pod\n", "two.yaml": "kind: Service"}

    line = attach_documents("kubectl apply -n shop -f one.yaml --filename=two.yaml", files)

    assert line.endswith(' [{"kind":"Secret"},{"kind":"Pod"},{"kind":"Service"}]')
    assert attach_documents("kubectl apply -f other.yaml", files) == "kubectl apply -f other.yaml"


def test_parse_error_names_its_file():
    with pytest.raises(CommandError, match=r"error parsing two\.yaml"):
        attach_documents(
            "kubectl apply -f one.yaml -f two.yaml", {"one.yaml": "kind: Pod", "two.yaml": "a: ["}
        )
