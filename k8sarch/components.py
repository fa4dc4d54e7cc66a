"""The seven components, each with its name and its Lucide icon. Its colour is the CSS class `tone-KEY`.

The browser has the same table in static/js/sandbox/scenes/kit/icons.js.
"""

import re
from dataclasses import dataclass
from functools import cache

from lucide import _render_icon  # its public functions need Django or Jinja

BUILT_IN = (
    "Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|EndpointSlice|[Nn]amespace"
    "|[Nn]ode(?:[ -]lifecycle)?|[Tt]aint[ -]eviction|[Aa]ttach[/ -]detach"
)


@cache
def icon_svg(name: str, size: int = 14) -> str:
    """A Lucide icon as an `<svg>` element in the colour of the text, hidden from screen readers."""
    return re.sub(r">\s+<", "><", _render_icon(name, size, aria_hidden="true")).strip()


@dataclass(frozen=True, slots=True)
class Component:
    key: str  # as in the reference "components/cp-1/api-server"
    name: str
    icon: str
    words: str  # a regular expression for its names in a text

    def icon_svg(self, size: int = 14) -> str:
        return icon_svg(self.icon, size)


COMPONENTS = {
    component.key: component
    for component in (
        Component("api-server", "API server", "door-open", "API servers?|kube-apiserver"),
        Component("etcd", "etcd", "database", "etcd"),
        Component("scheduler", "scheduler", "signpost", "(?:kube-)?[Ss]chedulers?"),
        Component(
            "controller-manager",
            "controller manager",
            "refresh-cw",
            f"(?:kube-)?[Cc]ontroller[ -]managers?|(?:{BUILT_IN}) controller|[Gg]arbage collector",
        ),
        Component("kubelet", "kubelet", "heart-pulse", "[Kk]ubelets?"),
        Component("runtime", "containerd", "container", "(?:[Cc]ontainer )?runtimes?|containerd"),
        Component("kube-proxy", "kube-proxy", "split", "kube-prox(?:y|ies)"),
    )
}
NAMES = re.compile(
    rf"(?<![\w/.-])(?:{'|'.join(f'({component.words})' for component in COMPONENTS.values())})(?![\w/-])"
)


def named_by(match: re.Match[str]) -> Component:
    """The component of a match of `NAMES`."""
    assert match.lastindex is not None, "each component has one group"
    return list(COMPONENTS.values())[match.lastindex - 1]


def referred_to(reference: str) -> Component | None:
    """The component of a reference or a pattern, such as "components/*/etcd"."""
    return COMPONENTS.get(reference.rpartition("/")[2]) if reference.startswith("components/") else None
