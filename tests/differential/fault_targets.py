"""What a scenario with faults is played on: three control plane machines, real or simulated.

The machines are called A, B and C. At the start, the etcd member of A leads. A process is `NAME@MACHINE`.
"""

import http.client
import json
import re
import signal
import subprocess
import threading
from abc import abstractmethod
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass, field
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

from k8sarch.cluster import Change, Document, ProcessStopped, Script, TerminalPrinted, parse_command
from k8sarch.cluster.etcd.raft import LEADER
from tests.differential.kubelets import Kubelets
from tests.differential.remote import API_SERVER_FLAGS, MANAGER_FLAGS, ControlPlane, Remote
from tests.differential.targets import InProcess, Target
from tests.support.services import free_port

MACHINES = "ABC"
OBSERVER = "C"  # requests go to the API server of this machine, unless a step names another
PORTS = {"api-server": 6443, "scheduler": 10259, "controller-manager": 10257}
PROBE_TIMEOUT = 5  # seconds
REFUSED, NO_ANSWER = "connection refused", "no answer"


class Exit(NamedTuple):
    """A process has ended, and not by the action `kill`."""

    process: str
    code: int
    at: float


@dataclass
class Background:
    """A kubectl command that runs beside the next steps. `interrupt` makes it deliver its output."""

    interrupt: Callable[[], None]
    output: str = ""
    code: int = 0
    ended: float | None = None


@dataclass
class Answer:
    """What a health endpoint said. `status` is a code, REFUSED or NO_ANSWER."""

    status: str
    lines: list[str] = field(default_factory=list)


class FaultTarget(Target):
    """A cluster whose control plane is wired as kubeadm does it, and whose processes can be disturbed."""

    exits: list[Exit]

    @abstractmethod
    def disturb(self, action: str, process: str) -> None:
        """`action`: kill (SIGKILL), terminate (SIGTERM), start, freeze (SIGSTOP) or resume (SIGCONT)."""

    @abstractmethod
    def probe(self, process: str, path: str) -> Answer:
        """Ask a health endpoint without credentials, as a kubelet does."""

    @abstractmethod
    def address(self, machine: str) -> str:
        """Return the host and port of a machine's API server."""

    @abstractmethod
    def start_kubectl(self, arguments: str) -> Background: ...

    def with_server(self, arguments: str) -> str:
        """Add the API server of OBSERVER to arguments of kubectl that name none."""
        flag = f"--server=https://{self.address(OBSERVER)}"
        return arguments if "--server=" in arguments else f"{flag} {arguments}"


class SimulatedMachines(InProcess, FaultTarget):
    """The simulated cluster. Unlike the real side, it has kubelets that probe and restart the processes."""

    def __init__(self, seed: int = 1) -> None:
        super().__init__(seed)
        self.exits = []
        self._background: dict[str, Background] = {}  # by command line
        machines = self.cluster.world.machines
        members: dict[str, Any] = {
            name: machines[name].components["etcd"] for name in self.cluster.spec.control_plane_names()
        }
        names = sorted(members, key=lambda name: members[name].state.role != LEADER)
        self._names = dict(zip(MACHINES, names, strict=True))
        self._letters = dict(zip(names, MACHINES, strict=True))

    def address(self, machine: str) -> str:
        return f"{self._names[machine]}:{PORTS['api-server']}"

    def kubectl(self, arguments: str, manifests: str = "") -> tuple[str, int]:
        return super().kubectl(self.with_server(arguments), manifests)

    def call(self, method: str, path: str, body: Any = None) -> tuple[int, Document]:
        """Read past the load balancer, which the real side lacks."""
        if method != "GET" or "?watch" in path:
            return super().call(method, path, body)
        output, code = self.kubectl(f"get --raw {path}")
        return (500, {}) if code else (200, json.loads(output))

    def disturb(self, action: str, process: str) -> None:
        name, letter = process.split("@")
        machine, exits = self._names[letter], len(self.exits)
        if action == "terminate":
            self._execute(Script(f"ssh {machine} pkill -f kube-{name}"))
            return
        verb = "fault" if action in ("kill", "freeze") else "heal"
        fault = "kill_process" if action in ("kill", "start") else "freeze"
        self.cluster.execute(parse_command(f"{verb} {fault} machine={machine} process={name}"))
        self.sleep(0)
        del self.exits[exits:]

    def probe(self, process: str, path: str) -> Answer:
        name, letter = process.split("@")
        curl = f"curl -sk -m {PROBE_TIMEOUT} -w %{{http_code}} https://127.0.0.1:{PORTS[name]}{path}"
        printed = self._execute(Script(f"ssh {self._names[letter]} '{curl}'; echo \" $?\""))
        assert isinstance(printed, TerminalPrinted)
        output, _, code = printed.text.rpartition(" ")
        if code != "0":
            return Answer({"7": REFUSED, "28": NO_ANSWER}[code])
        return Answer(output[-3:], output[:-3].splitlines())

    def start_kubectl(self, arguments: str) -> Background:
        """The commands of one terminal share a connection, so each of these gets a terminal of its own."""
        workstation = self.cluster.world.machine("workstation")
        name, line = f"kubectl-{len(self._background)}", f"kubectl {self.with_server(arguments)}"
        workstation.programs[name] = workstation.programs["kubectl"]
        workstation.start(name)
        terminal = self.cluster.workstation_process(name)
        self._background[line] = Background(lambda: terminal.interrupt(line))
        terminal.execute(line)
        return self._background[line]

    def _take(self, change: Change) -> None:
        match fact := change.fact:
            case TerminalPrinted() if fact.line in self._background:
                command = self._background[fact.line]
                command.output, command.code = fact.text.removesuffix("^C"), fact.exit_code
                command.ended = change.at / 1e6
            case ProcessStopped() if fact.process in ("etcd", *PORTS):
                process = f"{fact.process}@{self._letters[fact.machine]}"
                self.exits.append(Exit(process, fact.exit_code, change.at / 1e6))
            case _:
                super()._take(change)


class RealMachines(ControlPlane, FaultTarget):
    """Twelve processes on loopback, with the default timers. Nothing probes or restarts them.

    Each API server uses only its own etcd member. A scheduler and a controller manager use the API server of
    their machine. The stand-ins for the kubelets use that of OBSERVER.
    """

    def __init__(self, folder: Path, binaries: Path) -> None:
        super().__init__(folder, binaries)
        self.exits = []
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self._ports = {
            f"{name}@{machine}": free_port() for name, machine in product(("etcd", "peer", *PORTS), MACHINES)
        }

    def start(self) -> None:
        self._write_credentials(self._ports[f"api-server@{OBSERVER}"])
        Remote.start(self)
        self.repair()
        self._kubelets = Kubelets(self, self.workers)
        self._install_addons()
        for machine in MACHINES:  # fills kubectl's cache of each server's resources
            self.kubectl(f"--server=https://{self.address(machine)} get configmaps")

    def repair(self) -> None:
        """Bring back every process, and let the etcd member of A lead."""
        for process in self._running:
            self.disturb("resume", process)
        for machine in MACHINES:
            if not self._is_running(f"etcd@{machine}"):
                self.disturb("kill", f"api-server@{machine}")  # it would take minutes to reconnect
                self.disturb("start", f"etcd@{machine}")
        for name, machine in product(PORTS, MACHINES):
            self.disturb("start", process := f"{name}@{machine}")
            if name == "api-server":
                self.wait_for(process, partial(self._is_ready, process))
        self.wait_for("etcd", self._move_etcd_leader)

    def address(self, machine: str) -> str:
        return f"127.0.0.1:{self._ports[f'api-server@{machine}']}"

    def disturb(self, action: str, process: str) -> None:
        signals = {"terminate": signal.SIGTERM, "freeze": signal.SIGSTOP, "resume": signal.SIGCONT}
        if action in signals:
            self._running[process].send_signal(signals[action])
        elif action == "kill" and self._is_running(process):
            self._running[process].kill()
            self._running[process].wait()
        elif action == "start" and not self._is_running(process):
            program, *flags = self._command(process).split()
            self.spawn(process, self.binaries / program, *flags)
            self._running[process] = self.processes.pop()  # `wait_for` does not allow those to end
            threading.Thread(target=self._await_exit, args=(process, self._running[process])).start()

    def stop(self) -> None:
        self.processes += self._running.values()
        super().stop()

    def probe(self, process: str, path: str) -> Answer:
        port = self._ports[process]
        connection = http.client.HTTPSConnection("127.0.0.1", port, context=self._tls, timeout=PROBE_TIMEOUT)
        try:
            with closing(connection):
                connection.request("GET", path)
                response = connection.getresponse()
                return Answer(str(response.status), response.read().decode().splitlines())
        except TimeoutError:
            return Answer(NO_ANSWER)
        except OSError:
            return Answer(REFUSED)

    def start_kubectl(self, arguments: str) -> Background:
        process = subprocess.Popen(
            self.kubectl_command(arguments), text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
        )
        command = Background(process.kill)

        def collect() -> None:
            command.output, command.code = process.communicate()[0], process.wait()
            command.ended = self.now()

        threading.Thread(target=collect, daemon=True).start()
        return command

    def _is_running(self, process: str) -> bool:
        return process in self._running and self._running[process].returncode is None

    def _is_ready(self, process: str) -> bool:
        return self.probe(process, "/readyz").status == "200"

    def _await_exit(self, name: str, process: subprocess.Popen[bytes]) -> None:
        code = process.wait()
        if code != -signal.SIGKILL:
            self.exits.append(Exit(name, code if code >= 0 else 128 - code, self.now()))

    def _url(self, process: str) -> str:
        return f"http://127.0.0.1:{self._ports[process]}"

    def _command(self, process: str) -> str:
        name, machine = process.split("@")
        client, peer = self._url(f"etcd@{machine}"), self._url(f"peer@{machine}")
        if name == "etcd":  # pre-vote is the default since etcd 3.5
            members = ",".join(f"{member}={self._url(f'peer@{member}')}" for member in MACHINES)
            return f"""etcd --name={machine} --data-dir=etcd-{machine} --unsafe-no-fsync --pre-vote
                --listen-client-urls={client} --advertise-client-urls={client} --listen-peer-urls={peer}
                --initial-advertise-peer-urls={peer} --initial-cluster={members}"""
        port = f"--secure-port={self._ports[process]}"
        if name == "api-server":
            advertised = f"--advertise-address=192.168.0.{101 + MACHINES.index(machine)}"
            return f"kube-apiserver {port} {advertised} --etcd-servers={client} {API_SERVER_FLAGS}"
        own = MANAGER_FLAGS if name == "controller-manager" else "--kubeconfig=scheduler.conf"
        return f"""kube-{name} {port} {own} --master=https://{self.address(machine)} --bind-address=127.0.0.1
            --tls-cert-file=ca.crt --tls-private-key-file=ca.key"""

    def _move_etcd_leader(self) -> bool:
        """Return whether the member of A leads. If not, ask the leader to hand over."""
        urls = [self._url(f"etcd@{machine}") for machine in MACHINES]
        status = self._etcdctl(urls[0], "endpoint status --write-out=fields")
        found = dict(re.findall(r'"(MemberID|Leader)" : (\d+)', status))
        if found and found["MemberID"] != found["Leader"]:
            self._etcdctl(",".join(urls), f"move-leader {int(found['MemberID']):x}")
        return bool(found) and found["MemberID"] == found["Leader"]

    def _etcdctl(self, endpoints: str, arguments: str) -> str:
        command = [str(self.binaries / "etcdctl"), f"--endpoints={endpoints}", *arguments.split()]
        return subprocess.run(command, text=True, capture_output=True, check=False).stdout
