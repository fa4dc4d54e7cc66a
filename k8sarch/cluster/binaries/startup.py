"""What the programs of Kubernetes have in common when they start: flags, errors and warnings.

Source: component-base cli/run.go; client-go tools/leaderelection (NewLeaderElector).

Simplified: the components know the flags of Kubernetes 1.34. Many have no effect here, and the log says so.
A period is at least one second, and at most a year.
"""

import posixpath
from collections.abc import Mapping, Sequence
from typing import Self

import orjson

from ..api.document import Document
from ..api.times import klog_line
from ..client.leader_election import ElectionSettings
from ..kernel.addresses import ANY_ADDRESS
from ..kernel.binary import Invocation, StartError
from ..kernel.clock import Duration, days, seconds
from ..kernel.files import FileFault
from ..kernel.journal import merge
from ..kernel.machine import Machine
from .credentials import use_kubeconfig
from .flags import FlagError, Flags

PERIOD_MIN, PERIOD_MAX = seconds(1), days(365)
WARNINGS_MAX = 20
ERROR_MAX = 1_000
FATAL_EXIT = 255  # after klog.Fatal, whose line is already formatted
DELEGATED = {  # flag → how its error begins
    "authentication-kubeconfig": "failed to get delegated authentication kubeconfig: " * 2,
    "authorization-kubeconfig": "failed to get delegated authorization kubeconfig: ",
}
PORT_MAX = 65_535


class FormattedError(StartError):
    """The text is a complete line of the log."""


class Startup:
    """One start of a program. As a context manager, it formats a StartError as the program does, and warns
    about the flags that the block has not read."""

    def __init__(self, machine: Machine, invocation: Invocation) -> None:
        self.machine = machine
        self.invocation = invocation
        self.flags = Flags((), {})
        self.usual: Sequence[str] = ()
        self.warnings = 0

    def parse(self, types: Mapping[str, str], pod: Document | None = None) -> Flags:
        """Parse the command line. `pod`: kubeadm's manifest, whose flags need no warning."""
        program, *arguments = self.invocation.command
        self.usual = pod["spec"]["containers"][0]["command"] if pod else ()
        self.flags = Flags(arguments, types)
        if any(self.flags.operands):
            given = " ".join(map(quoted, self.flags.operands))
            raise FlagError(f'"{posixpath.basename(program)}" does not take any arguments, got [{given}]')
        return self.flags

    def __enter__(self) -> Self:
        return self

    def __exit__(self, type_: object, error: BaseException | None, traceback: object) -> None:
        if isinstance(error, FlagError):
            raise StartError(f"Error: {error}"[:ERROR_MAX]) from None
        if type(error) is StartError and error.exit_code != FATAL_EXIT:
            message = f'"command failed" err={quoted(str(error)[:ERROR_MAX])}'
            raise StartError(self.line("E", "run.go:72", message), error.exit_code) from None
        if error is None:
            for name in self.flags.without_effect(self.usual):
                self.warn(f"The flag --{name} is valid, but has no effect in this simulation.")

    def line(self, level: str, source: str, message: str) -> str:
        return klog_line(level, self.machine.world.now + self.machine.clock_skew, source, message)

    def log(self, level: str, source: str, message: str) -> None:
        self.invocation.supervisor.write(f"{self.line(level, source, message)}\n")

    def warn(self, message: str) -> None:
        """Log where the simulation differs from the real program."""
        self.warnings += 1
        if self.warnings <= WARNINGS_MAX:
            self.log("W", "flags.go:64", f"[simulated] {message}")

    def read(self, path: str, error: str = "{error}") -> str:
        """Return a file, and make its last change a cause of this start. Raises StartError with `error`, in
        which {path} and {error} are replaced."""
        world, absolute = self.machine.world, posixpath.normpath(f"/{path.lstrip('/')}")
        if change := self.machine.last_file_change(absolute):
            world.because = merge(world.because, (change,))
        try:
            return self.invocation.files.read(absolute)
        except FileFault as fault:
            raise StartError(error.format(path=path, error=f"open {path}: {str(fault).lower()}")) from None

    def require_files(self, errors: Mapping[str, str]) -> None:
        """Check that the files exist which flags without an effect name. `errors`: by flag; see `read`."""
        for name, error in errors.items():
            if path := self.flags.values.get(name):
                self.read(path, error)

    def bounded(self, name: str, period: Duration, least: Duration = PERIOD_MIN) -> Duration:
        """Return the nearest period that can be simulated."""
        nearest = min(max(period, least), PERIOD_MAX)
        if nearest != period:
            self.warn(f"{name} is outside the range of this simulation. Using {nearest // seconds(1)}s.")
        return nearest

    def period(self, flag: str, default: Duration, least: Duration = PERIOD_MIN) -> Duration:
        return self.bounded(f"--{flag}", self.flags.get(flag, default), least)


def quoted(text: str) -> str:
    return orjson.dumps(text.encode(errors="replace").decode()).decode()


def check(problems: Sequence[str], form: str = "{}") -> None:
    """Raise StartError if there are problems."""
    if problems:
        raise StartError(form.format(problems[0] if len(problems) == 1 else f"[{', '.join(problems)}]"))


def configure_candidate(start: Startup, default_port: int) -> ElectionSettings:
    """Read the flags that scheduler and controller manager share."""
    flags, invocation = start.flags, start.invocation
    port = flags.get("secure-port", default_port)
    if not 0 <= port <= PORT_MAX:
        rule = "must be between 0 and 65535, inclusive. 0 for turning off secure port"
        raise StartError(f"--secure-port {port} {rule}")
    if port:
        invocation.bind(flags.get("bind-address", ANY_ADDRESS), port)
    for name, prefix in DELEGATED.items():
        if port and (path := flags.get(name)):
            use_kubeconfig(invocation, path, prefix)
    if not (path := flags.get("kubeconfig")):
        raise StartError(
            "invalid configuration: no configuration has been provided, "
            "try setting KUBERNETES_MASTER environment variable"
        )
    use_kubeconfig(invocation, path)
    return election_settings(start)


def election_settings(start: Startup) -> ElectionSettings:
    names = [f"leader-elect-{each}" for each in ("lease-duration", "renew-deadline", "retry-period")]
    lease, renew, retry = map(start.flags.get, names, ElectionSettings()[1:])
    if not start.flags.get("leader-elect", True):
        return ElectionSettings(is_enabled=False)
    for is_met, rule in (
        (lease > renew, "leaseDuration must be greater than renewDeadline"),
        (renew > retry * 1.2, "renewDeadline must be greater than retryPeriod*JitterFactor"),
        (retry > 0, "retryPeriod must be greater than zero"),
    ):
        if not is_met:
            raise StartError(f"couldn't create leader elector: {rule}")
    return ElectionSettings(True, *map(start.period, names, (lease, renew, retry), map(seconds, (3, 2, 1))))
