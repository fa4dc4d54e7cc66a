"""Facts about sandboxes, images and containers of a node."""

from dataclasses import dataclass

from ..kernel.journal import Fact


@dataclass(frozen=True, slots=True)
class SandboxCreated(Fact):
    """A pod got a network namespace and an address."""

    node: str
    pod: str
    ip: str

    def describe(self) -> str:
        return f"The runtime of {self.node} made the sandbox of pod {self.pod}, with the address {self.ip}"


@dataclass(frozen=True, slots=True)
class SandboxRemoved(Fact):
    node: str
    pod: str
    ip: str

    def describe(self) -> str:
        return f"The runtime of {self.node} removed the sandbox of pod {self.pod}; {self.ip} is free again"


@dataclass(frozen=True, slots=True)
class ImagePulled(Fact):
    """An image was downloaded. `took`: in microseconds."""

    node: str
    image: str
    took: int
    size: int

    def describe(self) -> str:
        return f"{self.node} pulled the image {self.image} in {self.took / 1_000_000:.1f} s"


@dataclass(frozen=True, slots=True)
class ImageRemoved(Fact):
    """An image that no container uses was removed to free disk space."""

    node: str
    image: str

    def describe(self) -> str:
        return f"{self.node} removed the image {self.image}, which no container uses"


@dataclass(frozen=True, slots=True)
class ImagePullFailed(Fact):
    node: str
    image: str
    why: str

    def describe(self) -> str:
        return f"{self.node} could not pull the image {self.image}: {self.why}"


@dataclass(frozen=True, slots=True)
class ContainerStarted(Fact):
    """A container was started. `attempt`: 0 for the first instance, then the number of restarts."""

    node: str
    pod: str
    uid: str
    container: str
    attempt: int
    container_id: str

    def describe(self) -> str:
        again = f" again (restart {self.attempt})" if self.attempt else ""
        return f"The runtime of {self.node} started container {self.container} of pod {self.pod}{again}"


@dataclass(frozen=True, slots=True)
class ContainerStopped(Fact):
    """A container exited. `why`: the reason, such as "it was asked to stop" or "it ended by itself"."""

    node: str
    pod: str
    uid: str
    container: str
    exit_code: int
    why: str

    def describe(self) -> str:
        return (
            f"Container {self.container} of pod {self.pod} on {self.node} "
            f"ended with code {self.exit_code}: {self.why}"
        )


@dataclass(frozen=True, slots=True)
class ContainerThrottled(Fact):
    """For the first time, a request to the container had to wait because of its CPU limit. `budget`: the CPU
    time in microseconds that the container may use in each period of 100 ms."""

    node: str
    pod: str
    container: str
    budget: int

    def describe(self) -> str:
        return (
            f"Container {self.container} of pod {self.pod} used up its {self.budget / 1_000:g} ms of CPU "
            "time and had to wait for the next period"
        )


@dataclass(frozen=True, slots=True)
class NameLookedUp(Fact):
    """A program asked the DNS server for a name, for the first time or with another result than before.
    `tried`: the full names for which it asked. `address`: that of the last one; empty if there is none."""

    pod: str
    name: str
    tried: tuple[str, ...]
    address: str

    def describe(self) -> str:
        *missing, last = self.tried or ("",)
        missing += [] if self.address else [last]
        parts = [f"there is no {' and no '.join(missing)}"] if missing else []
        parts += [f"{last} has the address {self.address}"] if self.address else []
        answer = "; ".join(parts) if self.tried else "no DNS server answers"
        return f"{self.pod} looked up {self.name}: {answer}"
