"""What a probe finds in a running container.

Source: pkg/probe/exec, grpc, http and tcp.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..kernel.clock import seconds
from ..kernel.cost import meter
from ..shell.commands.network import EMPTY
from ..shell.credit import Credit, Processor
from .messages import Probe
from .programs import EXEC_FAILED, Programs

if TYPE_CHECKING:
    from .containers import Process, Sandbox


OUTPUT_MAX = 10 * 1_024  # maxReadLength in pkg/probe/exec
TOO_SLOW = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
NOT_STARTED = "rpc error: code = Unknown desc = failed to exec in container: failed to start exec"
LOOPBACK = ("localhost", "127.0.0.1", "::1")
PLAIN_PORT = 80  # no server expects TLS there
GRPC_SERVERS = ("etcd", "agnhost")  # the programs of well-known images that have a gRPC health service

Answer = tuple[bool | None, str]  # `is_ok` and `output` of a ProbeResult


def check(programs: Programs, sandbox: Sandbox, process: Process, probe: Probe) -> Answer:
    """Answer a probe."""
    if probe.command:
        return check_command(programs, sandbox, process, probe)
    # The kubelet sends the probe from the machine, so its loopback interface is not that of the pod.
    is_elsewhere = probe.host in LOOPBACK and not process.config.has_host_network
    address = f"{probe.host or sandbox.ip}:{probe.port}"
    refused = f"dial tcp {address}: connect: connection refused"
    if not probe.path:
        is_open = not is_elsewhere and any(
            other.is_serving and programs.listens(sandbox, other, probe.port)
            for other in sandbox.processes.values()
        )
        if probe.protocol != "grpc":
            return is_open, "" if is_open else refused
        if is_open and (not process.image.is_known or process.image.program in GRPC_SERVERS):
            return True, ""
        limit = probe.timeout // seconds(1)
        return (
            False,
            f'timeout: failed to connect service "{address}" within {limit}s: context deadline exceeded',
        )
    request = f'Get "{probe.protocol}://{address}{probe.path}"'
    reply = (
        None
        if is_elsewhere
        else programs.respond(sandbox.ip, probe.port, sandbox.gateway, probe.path, own=sandbox)
    )
    if reply is not None and reply.error == EMPTY:
        return False, f"{request}: EOF"
    if reply is None or reply.error:
        return False, f"{request}: {refused}"
    if probe.protocol == "https" and probe.port == PLAIN_PORT:
        return False, f"{request}: http: server gave HTTP response to HTTPS client"
    if probe.timeout and reply.took > probe.timeout:
        return False, f"{request}: {TOO_SLOW}"
    is_ok = 200 <= reply.status < 400
    return is_ok, "" if is_ok else f"HTTP probe failed with statuscode: {reply.status}"


def check_command(programs: Programs, sandbox: Sandbox, process: Process, probe: Probe) -> Answer:
    """Answer an exec probe. If its result depends on programs or files of an unknown image, it succeeds
    unless the server is not up."""
    now, before, files = programs.containers.now, meter.spent, programs.files(sandbox, process)
    guesses, misses = process.guesses, files.misses
    credit = process.probe_credit = process.probe_credit or Credit(Processor(), now)
    output = programs.execute(sandbox, process, probe.command, "") if credit.available(now) > 0 else None
    credit.spend(meter.spent - before)
    if output is not None and output.stderr.startswith(EXEC_FAILED):
        return None, f'{NOT_STARTED} "{process.id}": {output.stderr.strip()}'
    if not process.image.is_known:
        # The real server might have written a missing file, unless somebody has removed files.
        lacks_file = files.misses > misses and process.runs_server and not files.removals
        if process.guesses > guesses or (lacks_file and output is not None and output.exit_code):
            is_up = process.is_serving or not process.runs_server
            return is_up, "" if is_up else "connection refused"
    if output is None or output.took > probe.timeout:
        words, limit = " ".join(probe.command), probe.timeout // seconds(1)
        return False, f'command timed out: "{words}" timed out after {limit}s'
    return output.exit_code == 0, (output.stdout + output.stderr)[:OUTPUT_MAX]
