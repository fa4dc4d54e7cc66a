"""Signs the ConfigMap cluster-info with each bootstrap token, so that a new machine can trust it.

Source: pkg/controller/bootstrap/bootstrapsigner.go.
"""

from collections.abc import Iterator

from ..apiserver.bootstrap_tokens import SIGNATURE_PREFIX, detached_signature, token_in
from ..client.informer import Event
from .controller import Cache, Controller, Watch
from .plan import Step, Update, Why
from .token_cleaner import token_secret

INFO = "kube-public/cluster-info"


def info_of_token(event: Event, cache: Cache) -> tuple[str, ...]:
    return (INFO,) if token_secret(event, cache) else ()


def info_itself(event: Event, cache: Cache) -> tuple[str, ...]:
    return (INFO,) if event.key == INFO and cache.group("secrets", "namespace", "kube-system") else ()


class BootstrapSigner(Controller):
    """The only key is that of cluster-info."""

    name = "bootstrap-signer"
    watches = (Watch("secrets", info_of_token), Watch("configmaps", info_itself))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        info = cache.find("configmaps", key)
        if info is None or "kubeconfig" not in (info.get("data") or {}):
            return
        data = {name: text for name, text in info["data"].items() if not name.startswith(SIGNATURE_PREFIX)}
        for token in map(token_in, cache.group("secrets", "namespace", "kube-system").values()):
            if token and "signing" in token.usages and token.expires > cache.now:
                data[SIGNATURE_PREFIX + token.text[:6]] = detached_signature(data["kubeconfig"], token.text)
        if data != info["data"]:
            yield Why("The ConfigMap cluster-info needs one signature for each bootstrap token")
            yield Update("configmaps", {**info, "data": data})
