"""Which commands on a tape are those of the lesson."""

import pytest

from k8sarch.cluster import Script
from k8sarch.sandbox.projection.commands import is_offered

OFFERED = (
    "kubectl delete pod {pod:web} -n shop",
    'kubectl apply -f web.yaml [{"kind":"Pod"}]',
    "cat web.yaml",
)


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("fault power_off machine=worker-2", True),
        ("kubectl delete pod web-7d9f-x2k4q -n shop", True),
        ("kubectl delete pod web my-secret -n shop", False),
        ('kubectl apply -f web.yaml [{"kind":"Pod"}]', True),
        ('kubectl apply -f web.yaml [{"kind":"Secret"}]', False),
        (Script("cat web.yaml", (("web.yaml", "kind: Pod"),)).line(), True),
        (Script("cat web.yaml", (), "edited my secret").line(), False),
        (Script("echo my secret").line(), False),
        ("say my secret", False),
    ],
)
def test_only_the_lessons_own_text_is_offered(line, expected):
    assert is_offered(line, OFFERED) == expected
