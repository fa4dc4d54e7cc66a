"""The table of components: the same in Python, JavaScript and CSS."""

import re

import pytest

from k8sarch.components import COMPONENTS, NAMES, named_by
from k8sarch.paths import STATIC


def test_python_and_javascript_have_the_same_names_and_icons():
    script = (STATIC / "js/sandbox/scenes/kit/icons.js").read_text()

    assert re.findall(r"([\w-]+)'?: \{ name: '(.+?)', icon: (\w+)", script) == [
        (key, component.name, component.icon.title().replace("-", ""))
        for key, component in COMPONENTS.items()
    ]


def test_every_component_has_a_tone():
    tones = (STATIC / "css/tones.css").read_text()

    assert [key for key in COMPONENTS if f".tone-{key} {{" not in tones] == []


@pytest.mark.parametrize(
    ("text", "keys"),
    [
        ("The API servers ask etcd's leader.", ["api-server", "etcd"]),
        ("The ReplicaSet controller, the container runtime", ["controller-manager", "runtime"]),
        ("etcdctl, /var/lib/etcd, kubelet-config and an Ingress controller", []),
    ],
)
def test_components_are_found_in_a_text(text, keys):
    assert [named_by(match).key for match in NAMES.finditer(text)] == keys
