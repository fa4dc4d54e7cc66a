"""Stories: what is read, what is demanded, and what is refused with the line in which it stands."""

import pytest

from k8sarch.explain.story import StoryError, format_story, parse_story, play_story

HEAD = "# rule: r\n# source: s\n# shows: MachineWentDown TerminalPrinted\n\n"
RACK = "cluster control_planes=1 workers=2 zones=1 seed=7 app=none\n"
CUT = "fault power_off machine=worker-1"


def unmet(*lines: str) -> list[str]:
    """The demands of a small story that were not met."""
    return play_story(parse_story(HEAD + RACK + "\n".join(lines) + "\n"))[1]


def test_what_is_shown_is_written_below_the_line_that_brought_it_about():
    story = parse_story(HEAD + RACK + f"{CUT}\nmust worker-1 lost its power*\nrun 1s\n")
    seen, missing = play_story(story)

    assert missing == []
    assert format_story(story, seen) == (
        HEAD + RACK + f"{CUT}\n    worker-1 lost its power; its processes are gone\n"
        "must worker-1 lost its power*\n\nrun 1s\n"
    )


def test_a_rewritten_story_reads_as_itself():
    story = parse_story(HEAD + RACK + f"{CUT}\nrun 1s\n")
    text = format_story(story, play_story(story)[0])

    assert format_story(parse_story(text), play_story(parse_story(text))[0]) == text


def test_a_long_run_shows_everything_that_happened_in_it():
    story = parse_story(HEAD.replace("MachineWentDown", "NodeSilent") + RACK + f"run 10s\n{CUT}\nrun 20m\n")

    seen, _ = play_story(story)

    assert [sentence.partition(":")[0] for sentence in seen[-1]] == ["worker-1 has been silent for 50 s"]


def test_only_the_demands_that_do_not_hold_are_named_with_their_lines():
    false = [
        "must worker-2 lost its power*",
        "must 2 times * lost its power*",
        "must not worker-1 lost its power*",
        "must worker-1 has been silent* within 39s",
        "must not worker-1 has been silent* within 60s",
        "must worker-1 lost",
    ]
    true = [
        "must worker-1 lost its power*",
        "must 1 times * lost its power*",
        "must not 2 times * lost its power*",
        "must not worker-2 lost its power*",
        "must worker-1 has been silent* within 60s",
        "must not worker-1 has been silent* within 39s",
    ]

    named = unmet("run 10s", CUT, "run 70s", *false, *true)

    assert named == [f"line {number}: {must}" for number, must in enumerate(false, 9)]


def test_a_demand_is_about_what_happened_since_the_last_act():
    assert unmet(CUT, "fault power_off machine=worker-2", "must not worker-1 lost its power*") == []


def test_a_demand_may_match_any_line_that_kubectl_printed():
    asked = ("run 10s", "kubectl get nodes", "run 1s")

    assert unmet(*asked, "must worker-2 * Ready *", "must 2 times worker-* * Ready *") == []


def test_that_stands_for_what_the_placeholder_before_it_stood_for():
    cut, healed = "fault power_off machine={etcd-leader}", "heal power_off machine={that}"

    assert unmet("run 10s", cut, healed, "must cp-1 has power*") == []


@pytest.mark.parametrize(
    "text",
    ["", "run 5s\n", "    seen before anything was done\n", HEAD],
)
def test_what_is_no_story_is_refused(text):
    with pytest.raises(StoryError):
        parse_story(text)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("explode everything", "is not a command"),
        ("run soon", "is not a duration"),
        ("fault power_off machine=worker-9", "There is no machine"),
        ("fault melt machine=worker-1", "There is no fault"),
        ("fault power_off machine={worker-of-my-dreams}", "There is no machine"),
        ("fault power_off machine={that}", "there was none"),
        ("kubectl delete pod {pod:web}", "there is no {pod:web} now"),
        ("must anything within soon", "is not a duration"),
    ],
)
def test_a_line_that_cannot_be_played_is_named(line, message):
    with pytest.raises(StoryError, match=f"line 6: .*{message}"):
        play_story(parse_story(HEAD + RACK + line + "\n"))


@pytest.mark.parametrize("settings", ["control_planes=2", "workers=many", "colour=blue"])
def test_a_cluster_that_cannot_be_racked_is_refused(settings):
    with pytest.raises(StoryError, match="line 1"):
        play_story(parse_story(f"cluster {settings}\n"))
