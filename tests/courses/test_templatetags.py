"""What a lesson's file names, and what the page says."""

import pytest

from courses import catalogue
from courses.templatetags.lessons import misconception, solution


@pytest.mark.parametrize(
    ("tag", "words"),
    [
        ("pods-move", "Pods move"),
        ("traffic-passes-kube-proxy", "Traffic passes kube-proxy"),
        ("api-server-has-state", "API server has state"),
        ("all-use-raft", "All use Raft"),
    ],
)
def test_a_belief_reads_as_a_sentence_with_its_names_as_they_are_written(tag, words):
    assert misconception(tag) == words


def test_instructors_read_what_to_type_and_what_to_click():
    lessons = catalogue.read(catalogue.CONTENT)

    assert solution(lessons.numbered("4.1").task) == [
        ("You crashed the controller-manager on cp-1.", False),
        ("kubectl delete pod <pod of web> -n shop", True),
        ("You started the controller-manager on cp-1 again.", False),
    ]
    assert ("You cut the power of <etcd leader>.", False) in solution(lessons.numbered("2.2").task)
    assert ("etcdctl snapshot save backup.db", True) in solution(lessons.numbered("2.4").task)
    assert ("ssh worker-2 systemctl status kubelet", True) in solution(lessons.numbered("6.2").task)
    steps = [step for lesson in lessons.lessons if lesson.task for step, _ in solution(lesson.task)]
    assert not [step for step in steps if "{cause}" in step or "{pod" in step or "machine=" in step]
