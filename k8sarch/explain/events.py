"""Names for what can happen in a cluster, as lessons write them."""

from collections.abc import Iterator

from k8sarch.cluster.kernel.journal import Fact


def _subclasses(base: type[Fact]) -> Iterator[type[Fact]]:
    for subclass in base.__subclasses__():
        yield subclass
        yield from _subclasses(subclass)


FACTS = {kind.__name__: kind for kind in _subclasses(Fact)}


def find_fact_class(name: str) -> type[Fact]:
    """Return the class of facts with that name. For an unknown name, return one that is never recorded."""
    return FACTS.get(name, Fact)
