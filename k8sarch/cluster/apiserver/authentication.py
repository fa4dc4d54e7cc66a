"""Authentication: the user of a request and their groups.

For a client with a certificate, see certificates.py. The groups of any other client follow from its name.

Simplified: the network plugin, the ingress controller and the storage drivers have all rights, and no
service accounts.
"""

from functools import lru_cache
from typing import NamedTuple

from ..api.errors import Unauthorized

AUTHENTICATED, UNAUTHENTICATED, MASTERS = "system:authenticated", "system:unauthenticated", "system:masters"
ADMINS = "kubeadm:cluster-admins"
NODES = "system:nodes"
ANONYMOUS = "system:anonymous"
APISERVER = "system:apiserver"  # the API server itself, over loopback
NODE_PREFIX = "system:node:"
ACCOUNT_PREFIX = "system:serviceaccount:"
SYSTEM_ACCOUNT_PREFIX = f"{ACCOUNT_PREFIX}kube-system:"
CONTROLLER_MANAGER = "system:kube-controller-manager"
ADD_ON_PREFIX = "system:addon:"
CACHED_NAME_MAX = 400  # characters


def is_controller(user: str) -> bool:
    """Whether a user is the controller manager, or one of the controllers in it."""
    return user == CONTROLLER_MANAGER or user.startswith((SYSTEM_ACCOUNT_PREFIX, ADD_ON_PREFIX))


class User(NamedTuple):
    """An authenticated user."""

    name: str
    groups: tuple[str, ...]

    @property
    def node(self) -> str:
        """The node name if the user is a kubelet, else empty."""
        is_node = NODES in self.groups and self.name.startswith(NODE_PREFIX)
        return self.name.removeprefix(NODE_PREFIX) if is_node else ""


def authenticated(name: str) -> User:
    """The user of that name. Raises Unauthorized when the name is empty."""
    # All clusters of a process share the cache, and a request can contain a name of any length.
    return cached_user(name) if len(name) <= CACHED_NAME_MAX else user_named(name)


@lru_cache(maxsize=1_024)
def cached_user(name: str) -> User:
    return user_named(name)


def user_named(name: str) -> User:
    if not name:
        raise Unauthorized()
    if name == ANONYMOUS:
        return User(name, (UNAUTHENTICATED,))
    if name == "kubernetes-admin":
        return User(name, (ADMINS, AUTHENTICATED))
    if name == APISERVER or name.startswith(ADD_ON_PREFIX):
        return User(name, (MASTERS, AUTHENTICATED))
    if name.startswith(NODE_PREFIX):
        return User(name, (NODES, AUTHENTICATED))
    if name.startswith(ACCOUNT_PREFIX):
        namespace = name.removeprefix(ACCOUNT_PREFIX).partition(":")[0]
        return User(name, ("system:serviceaccounts", f"system:serviceaccounts:{namespace}", AUTHENTICATED))
    return User(name, (AUTHENTICATED,))
