"""Active time counts while a page is visible and in use."""

from courses.learning.attention import ATTENTION_IDLE_SECONDS, Attention
from k8sarch.sandbox.protocol.requests import Attend, Inject, RunLine, Seen


def test_visible_page_counts():
    attention = Attention.start(100.0)

    attention.handle(Inject("power_off", machine="worker-1"), 130.5)

    assert attention.take_seconds() == 30
    attention.count_until(131.0)
    assert attention.take_seconds() == 1  # the half second that was left, and another


def test_hidden_page_does_not_count():
    attention = Attention.start(0.0)

    attention.handle(Attend("hidden"), 10.0)
    attention.handle(Attend("map"), 500.0)
    attention.count_until(507.0)

    assert attention.take_seconds() == 17


def test_acknowledgements_do_not_count_as_activity():
    attention = Attention.start(0.0)

    for second in range(0, 3 * ATTENTION_IDLE_SECONDS, 10):
        attention.handle(Seen(second), float(second))

    assert attention.take_seconds() == ATTENTION_IDLE_SECONDS


def test_counting_resumes_after_idle_time():
    attention = Attention.start(0.0)

    attention.handle(RunLine("get nodes"), 10_000.0)
    attention.count_until(10_020.0)

    assert attention.take_seconds() == ATTENTION_IDLE_SECONDS + 20
