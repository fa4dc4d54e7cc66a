"""The files on the internet that an installation needs.

Simplified: the only network plugin is a small version of kindnet. Its manifest and the keys of the package
repositories of Kubernetes and Docker are the only files that can be downloaded, and not in a container.
"""

import re
from functools import cache

from .addons import network_plugin
from .configuration import dump_yaml
from .packages import ARMORED_KEY, DOCKER_KEY, DOCKER_REPOSITORIES, KEY

NETWORK_PLUGIN_URL = "https://raw.githubusercontent.com/kubernetes-sigs/kindnet/main/install-kindnet.yaml"
PLUGIN_ADVICE = f"[simulated] The network plugin here is kindnet:\n  kubectl apply -f {NETWORK_PLUGIN_URL}"
OTHER_PLUGINS = re.compile("flannel|calico|cilium|weave|antrea|kube-router|kindnet")
KEY_URL = re.compile(r"https://pkgs\.k8s\.io/core:/stable:/v1\.\d\d/deb/Release\.key")


def download(url: str) -> str:
    """Return the file at an address, or ""."""
    if url.replace("/refs/heads/", "/") == NETWORK_PLUGIN_URL:
        return plugin_manifest()
    if url in (f"{repository}/gpg" for repository in DOCKER_REPOSITORIES):
        return ARMORED_KEY.format(DOCKER_KEY)
    return ARMORED_KEY.format(KEY) if KEY_URL.fullmatch(url) else ""


@cache
def plugin_manifest() -> str:
    return "---\n".join(map(dump_yaml, network_plugin()))
