"""The template filters of lesson pages."""

import pytest

from courses import catalogue
from courses.templatetags.lessons import inline_code, misconception, solution


@pytest.mark.parametrize(
    ("tag", "words"),
    [
        ("pods-move", "Pods move"),
        ("traffic-passes-kube-proxy", "Traffic passes kube-proxy"),
        ("api-server-has-state", "API server has state"),
        ("all-use-raft", "All use Raft"),
    ],
)
def test_misconception_filter_keeps_proper_names(tag, words):
    assert misconception(tag) == words


def test_solution_filter_separates_typing_from_clicking():
    lessons = catalogue.read(catalogue.CONTENT)

    assert solution(lessons.numbered("4.1").task)[-5:] == [
        ("You created a pod.", False),
        ("You chose to do nothing.", False),
        ("You stopped the controller-manager on cp-1.", False),
        ("kubectl delete pod <pod of web> -n shop", True),
        ("You started the controller-manager on cp-1 again.", False),
    ]
    assert ("You cut the power of <etcd leader>.", False) in solution(lessons.numbered("2.2").task)
    save, is_typed = solution(lessons.numbered("2.4").task)[0]
    assert is_typed and save.startswith("ssh cp-1 etcdctl ")
    assert ("ssh worker-2 systemctl status kubelet", True) in solution(lessons.numbered("6.2").task)
    steps = [step for lesson in lessons.lessons if lesson.task for step, _ in solution(lesson.task)]
    assert not [step for step in steps if "{cause}" in step or "{pod" in step or "machine=" in step]


def test_need_renders_command_as_code_and_escapes_rest():
    assert inline_code("repeated `get pods` <9> times") == "repeated <code>get pods</code> &lt;9&gt; times"
