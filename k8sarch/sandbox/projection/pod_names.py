"""Short names of pods, for captions and cards."""

import re

# the hash of a ReplicaSet and the random suffix, both from Kubernetes' vowel-free alphabet
GENERATED = re.compile(r"-[bcdfghj-np-tv-xz2-9]{6,10}(-[bcdfghj-np-tv-xz2-9]{5})$")


def short_name(key: str) -> str:
    """Return "web-x7k2p" for "shop/web-5cc768c749-x7k2p". Pods without a ReplicaSet keep their whole name."""
    return GENERATED.sub(r"\1", key.rpartition("/")[2])
