"""The flags of an API server that decide which requests it accepts; see binaries/kube_apiserver.py."""

from typing import NamedTuple

TOLERATION_SECONDS = 300


class AccessSettings(NamedTuple):
    """The defaults are those of kubeadm. `toleration_seconds`: for not-ready and for unreachable nodes."""

    allows_anonymous: bool = True
    authorization_modes: tuple[str, ...] = ("Node", "RBAC")
    plugins_off: tuple[str, ...] = ()
    toleration_seconds: tuple[int, int] = (TOLERATION_SECONDS, TOLERATION_SECONDS)
