"""A lesson file becomes a lesson, or an error that names file and line."""

import re
from pathlib import Path

import pytest
from django.template.loader import render_to_string

from courses.catalogue import lesson_file
from courses.catalogue.document import LessonError
from courses.catalogue.picture import Picture
from k8sarch.sandbox.checks import CHECKS, Part

CONTENT = Path(__file__).parents[1] / "content" / "short-course"

FRONT = """---
title: T
minutes: 5
cluster: small
scene: cluster
goal: G
sources: S
---
"""


@pytest.fixture(autouse=True)
def check_c(monkeypatch):
    monkeypatch.setitem(CHECKS, "c", lambda evidence, since: None)


def explain(links: str = "[fault, node_silent, pod_created, pod_bound]", wrong: str = "{A: Yes.}") -> str:
    """An explain fence."""
    keys = f"ask: a\nof: container_started\nlinks: {links}\nwrong: {wrong}"
    return f"```explain\n{keys}\n```"


def parse_lesson(body: str, front: str = FRONT):
    return lesson_file.parse(front + body, path="lesson.md", number="0.1", slug="a", module_slug="m")


def test_a_file_is_numbered_and_named_by_its_folders():
    lesson = lesson_file.read(CONTENT / "00-first" / "01-one-choice.md")

    assert (lesson.number, lesson.module_slug, lesson.slug) == ("0.1", "first", "one-choice")
    assert [part.kind for part in lesson.parts] == ["prose", "predict", "task", "explain", "quiz"]
    assert [(hint.say, hint.look) for hint in lesson.task.hints] == [
        ("Look at the timers.", "part:timers"),
        ("Click the machine.", "machines/worker-*"),
        ("Cut the power.", ""),
    ]
    [part] = lesson.task.parts
    assert part.say == "Cut the power of worker-1."
    assert part.judged == Part("power_is_off", {"machine": "worker-1"}, answer=lesson.task.answer)


def test_one_choice_is_right_and_wrong_ones_name_misconceptions():
    quiz = lesson_file.read(CONTENT / "00-first" / "01-one-choice.md").quiz("why-odd")

    assert sorted((choice.is_right, choice.misconception) for choice in quiz.choices) == [
        (False, "even-is-illegal"),
        (False, "more-is-safer"),
        (True, ""),
    ]


def test_shape_link_highlights_shape():
    html = parse_lesson("See the [kubelet](shape:components/worker-2/kubelet).").parts[0].html

    assert 'href="/components/kubelet/" data-shape="components/worker-2/kubelet"><svg' in html


def test_html_in_prose_is_escaped():
    html = parse_lesson("<script>alert(1)</script>").parts[0].html

    assert "<script>" not in html
    assert "&lt;script&gt;" in html


def test_code_is_coloured_by_classes_and_scrolled_with_the_keyboard():
    html = parse_lesson("```python\ndef f(): pass\n```").parts[0].html

    assert html.startswith('<pre tabindex="0"><code>')
    assert 'class="k"' in html
    assert "style=" not in html


@pytest.mark.parametrize(
    "url",
    [
        "javascript:alert(1)",
        "http://a.example",
        "//a.example",
        "data:text/html,x",
        "shape:?x",
        "JaVaScRiPt:1",
    ],
)
def test_other_links_are_refused_with_their_line(url):
    with pytest.raises(LessonError) as caught:
        parse_lesson(f"First.\n\nThe [word](<{url}>) here.")

    assert caught.value.line == 11


def test_a_safe_link_stays():
    assert (
        'href="https://kubernetes.io/docs/"' in parse_lesson("[k](https://kubernetes.io/docs/)").parts[0].html
    )


@pytest.mark.parametrize(
    ("body", "line", "message"),
    [
        ("```task\nsay: a\n```", 9, "needs a name"),
        ("```task t\nsay: a\ncheck: c\nanswer: run 1s\nmessage: d\n```", 13, "unknown key 'message'"),
        ("```task t\nsay: a\nanswer: run 1s\n```", 10, "'check' is missing"),
        ("```task t\nsay: a\nparts: []\nanswer: run 1s\n```", 10, "unknown key 'say'"),
        ("```task t\nsay: a\ncheck: c\nanswer: run 1s\nname: u\n```", 13, "unknown key 'name'"),
        ("```task t\nsay: a\ncheck: c\nanswer: sing\n```", 12, "'sing' is not a command"),
        ("```task t\nsay: a\ncheck: c\nanswer: run 1s\nwrong: run far\n```", 13, "far"),
        ("```task t\nparts: []\n```", 10, "'parts' is empty"),
        ("```task t\nparts: [say]\n```", 10, "an entry of 'parts' must be keys and values, not 'say'"),
        ("```task t\nparts:\n  - say: a\n```", 11, "'check' is missing"),
        (
            "```task t\nsay: a\ncheck: c\ninstead: d\nanswer: run 1s\n```",
            12,
            "'instead' must be keys and values",
        ),
        (
            "```task t\nsay: a\ncheck: c\nearly: maybe\nanswer: run 1s\n```",
            12,
            "'early' must be yes or no, not 'maybe'",
        ),
        ("```task t\nsay: a\ncheck: c\nstatus: It runs.\nanswer: run 1s\n```", 12, "is not a subject"),
        ("```task t\nsay: a\ncheck: c\ntodo: It runs.\nanswer: run 1s\n```", 12, "unknown key 'todo'"),
        ("```task t\nsay: a\ncheck: c\nanswer: run 1s\nstops: dawn\n```", 13, "unknown event 'dawn'"),
        (
            f"```task t\nsay: a\ncheck: c\nanswer: heal\nstops: [{{on: node_ready, say: {'a ' * 13}}}]\n```",
            13,
            "12 words",
        ),
        (
            "```task t\nsay: a\ncheck: c\nanswer: run 1s\nstops: [{after: '9', command: x}]\n```",
            13,
            "'say' is missing",
        ),
        (
            "```task t\nsay: a\ncheck: printd\nanswer: run 1s\n```",
            11,
            "unknown check 'printd'; did you mean 'printed'",
        ),
        ("```task t\nsay: a\ncheck: recorded\nanswer: run 1s\n```", 11, "a required argument: 'fact'"),
        ("```predict p\nask: a\nmeasure: hapened\n```", 11, "did you mean 'happened'"),
        (
            "```predict p\nask: a\nmeasure: happened\nwith:\n  check: printed\n  txt: a\n  message: b\n```",
            13,
            "'txt'|'text'",
        ),
        ("```quiz q\nask: a\nright: b\nbecause: c\n```", 10, "'wrong' is missing"),
        ("```quiz q\nask: a\nright: b\nwrong: {b: tag}\nbecause: c\n```", 12, "right and wrong"),
        ("```quiz q\nask: a\nright: b\nwrong:\n  c: Not A Tag\nbecause: c\n```", 13, "not a valid tag"),
        ("```predict p\nask: a\nkind: number\nright: '9'\nfrom: '0'\nto: '5'\n```", 9, "not between"),
        ("```explain\nask: a\nof: magic\nlinks: fault\nwrong: {A: b}\n```", 11, "unknown effect 'magic'"),
        (explain("[fault, luck]"), 12, "unknown link 'luck'; known links: command, "),
        (explain("[fault, fault]"), 12, "each link once"),
        (explain("[fault]"), 12, "3 to 7 links with its effect, not 2"),
        (explain(wrong="{A: Yes., B: Yes., C: Yes., D: Yes.}"), 13, "must have 1 to 3 cards"),
        (
            explain(wrong="{A: Yes.,\n  B: 'Near {pot}.'}"),
            14,
            "unknown placeholder 'pot'; did you mean 'pod'",
        ),
        (
            explain(wrong="{A: Yes.,\n  'It was {pod_bound}.': Yes.}"),
            14,
            "known placeholders: node, pod$",
        ),
        (explain(wrong="{A: Yes.,\n  B: ''}"), 14, "'B' is empty"),
        ("- ```quiz q\n  ask: a\n  ```", 9, "cannot be inside"),
        ("![p](https://a.example/p.png)", 9, "pictures are not allowed"),
        ("```quiz q\nask: [a\n```", 11, "not YAML"),
    ],
)
def test_invalid_fence_is_reported_with_its_line(body, line, message):
    with pytest.raises(LessonError, match=message) as caught:
        parse_lesson(body)

    assert caught.value.line == line


@pytest.mark.parametrize(
    ("front", "message"),
    [
        ("no front matter", "front matter"),
        ("---\ntitle: T\n", "does not end"),
        ("---\ntitle: T\n---\n", "'minutes' is missing"),
        (FRONT.replace("goal: G", "gaol: G"), "unknown key 'gaol'; did you mean 'goal'"),
        (FRONT.replace("cluster: small\n", ""), "'cluster' is missing"),
        (FRONT.replace("minutes: 5", "minutes: five"), "whole number"),
        (FRONT.replace("title: T", "title: T\nnumber: '0.2'"), "say 0.1"),
    ],
)
def test_front_matter_is_checked(front, message):
    with pytest.raises(LessonError, match=message):
        parse_lesson("", front)


def test_number_scale_does_not_reveal_answer():
    number = lesson_file.read(CONTENT / "01-second" / "01-a-number.md").predict.question

    assert (number.nominal, number.pace, number.middle) == (350, 5, 240)
    assert number.marks == (0, 120, 240, 360, 480)


def test_speaks_links_first_use_of_word():
    front = FRONT.replace("sources: S", "sources: S\nspeaks: {kubelet: components/worker-1/kubelet}")

    html = (
        parse_lesson("## A kubelet\n\nThe **old** kubelet and `kubelet` and another kubelet.", front)
        .parts[0]
        .html
    )

    assert html.count("data-shape") == 1
    assert '</strong> <a class="component-name tone-kubelet"' in html
    assert 'data-shape="components/worker-1/kubelet"' in html


def test_a_shape_that_the_prose_links_itself_is_not_linked_twice():
    front = FRONT.replace("sources: S", "sources: S\nspeaks: {agent: components/worker-1/kubelet}")

    html = parse_lesson("The agent. The [kubelet](shape:components/worker-1/kubelet).", front).parts[0].html

    assert html.count("data-shape") == 1
    assert ">kubelet</a>" in html


SCENES_TASK = """```task t
parts:
  - {say: a, check: c, answer: kubectl get pods}
  - {say: b, check: c, answer: kubectl delete pod a, scene: node, focus: pods/shop/a}
stops:
  - pod_ready
  - {on: pod_marked, command: delete}
  - {on: pod_created, scene: objects}
  - {on: pod_bound, focus: "{pod}", names: ["{of}", machines/worker-*]}
```"""


def test_parts_and_stops_inherit_scene_and_focus():
    task = parse_lesson(SCENES_TASK, FRONT.replace("goal:", "focus: api-server\ngoal:")).task

    assert [(part.scene, part.focus) for part in task.parts] == [
        ("cluster", "api-server"),
        ("node", "pods/shop/a"),
    ]
    assert [(stop.scene, stop.focus, stop.names) for stop in task.turning_points] == [
        ("cluster", "api-server", ""),
        ("node", "pods/shop/a", ""),
        ("objects", "", ""),
        ("cluster", "{pod}", "{of} machines/worker-*"),
    ]


CAST_TASK = """```task t
parts:
  - {say: a, check: c, answer: kubectl get pods, cast: [kubectl, workloads/shop/web]}
stops:
  - {on: pod_ready, text: Ready., cast: components/*/kubelet}
```"""


def test_cast_is_rendered_on_its_step():
    lesson = parse_lesson(CAST_TASK)

    html = render_to_string(lesson.task.template, {"lesson": lesson, "task": lesson.task})

    assert re.findall('data-cast="(.*?)"', html) == ["kubectl workloads/shop/web", "components/*/kubelet"]


def test_cast_changes_nothing_that_a_sandbox_judges_or_records():
    task = parse_lesson(CAST_TASK).task
    without_cast = parse_lesson(re.sub(", cast: [^}]*", "", CAST_TASK)).task

    assert (task.judged, task.turning_points) == (without_cast.judged, without_cast.turning_points)


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("[kubectl,", "[kubelet,", "11: .*'kubelet' is not a reference"),
        ("[kubectl,", "[a/1, a/2, a/3, a/4, a/5,", "11: .*at most 5"),
        ("components/*/kubelet", '"{pod}"', "13: .*not a reference"),
        ("text: Ready., ", "", "13: .*'text' is missing"),
    ],
)
def test_invalid_cast_is_refused_with_its_line(old, new, error):
    with pytest.raises(LessonError, match=error):
        parse_lesson(CAST_TASK.replace(old, new))


def test_picture_belongs_to_the_step_in_which_it_stands():
    lesson = parse_lesson(f"{CAST_TASK}\n## One\n\n```picture\nscene: etcd\ncast: zones\n```\n\n## Two\n")

    pictures = [section.picture for section in lesson.explanation_sections]

    assert pictures == [Picture("etcd", cast=("zones",)), Picture()]


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [("scene: node", "scene: map", "unknown scene"), ("pod_bound", "node_ready", "not a reference")],
)
def test_invalid_scene_or_focus_is_refused(old, new, error):
    with pytest.raises(LessonError, match=error):
        parse_lesson(SCENES_TASK.replace(old, new))
