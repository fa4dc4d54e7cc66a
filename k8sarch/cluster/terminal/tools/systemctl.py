"""systemctl and service.

Source: systemctl(1); the messages are those of systemd 255.

Simplified: `systemctl status` does not show the tasks, memory, CPU time and duration of a service.
"""

from collections.abc import Callable
from functools import partial

from ...kernel.binary import KILLED
from ...kernel.cost import charge
from ...kubectl.printers import aligned
from ...shell.call import Call, Outcome, parse_count
from ...shell.dialects import GETOPT, Dialect
from ...shell.options import Programs
from ...systemd.systemd import ACTIVE, FAILED, INACTIVE, RESTARTING, Service, Systemd
from ...systemd.units import FOLDERS, WANTS
from ..host import host_of
from .calls import act, complain, largest_unit, print_lines
from .journalctl import journal_lines, systemd_of, unit_name

NOT_RUNNING, NO_SUCH_UNIT, NOT_INSTALLED = 3, 4, 5  # exit codes
SUB_STATES = {ACTIVE: "running", RESTARTING: "auto-restart", INACTIVE: "dead", FAILED: "failed"}
SIGNS = {INACTIVE: "○", FAILED: "×"}
UNIT_SUFFIXES = {"day": " days", "hour": "h", "minute": "min", "second": "s"}
JOBS: dict[str, tuple[Callable[[Service], None], ...]] = {
    "start": (Service.start,),
    "stop": (Service.stop,),
    "restart": (Service.stop, Service.start),
}
JOB_FOR_NOW_FLAG = {"enable": "start", "disable": "stop"}
QUERY_VERBS = ("status", "cat", "is-active", "is-failed", "is-enabled")
NOT_SIMULATED = ("edit", "kill", "list-dependencies", "mask", "reload", "reset-failed", "show", "unmask")
UNIT_CHANGED_WARNING = (
    "Warning: The unit file, source configuration file or drop-ins of {} changed on disk. "
    "Run 'systemctl daemon-reload' to reload units."
)
PROGRAMS = Programs()


@PROGRAMS.register(
    "systemctl",
    "-a|--all -l|--full -n|--lines= -q|--quiet -t|--type= --failed --no-block --no-pager --now --state=",
    lacks="-fHhiMoPprsT boot check-inhibitors dry-run firmware-setup force global host image job-mode "
    "kill-whom legend machine marked mkdir no-ask-password no-legend no-reload no-wall output plain "
    "preset-mode property read-only recursive reverse root runtime show signal system timestamp user value "
    "wait what with-dependencies",
    dialect=GETOPT,
)
def systemctl(call: Call) -> Outcome:
    """systemctl"""
    if call.memory is not None:
        return 0
    options, words = call.options, call.operands
    verb, *names = words or ["list-units"]
    systemd = systemd_of(call)
    if verb in ("daemon-reload", "daemon-reexec"):
        return act(call, [systemd.reload])
    if verb in ("reboot", "poweroff"):
        return [verb]
    if verb in ("list-units", "list-unit-files"):
        return list_units(call, systemd, verb, options)
    if verb not in (*JOBS, *JOB_FOR_NOW_FLAG, *QUERY_VERBS):
        supported = ", ".join(
            (*JOBS, *JOB_FOR_NOW_FLAG, *QUERY_VERBS, "daemon-reload", "list-units", "list-unit-files")
        )
        if verb in NOT_SIMULATED:
            return complain(
                call, f"[simulated] `systemctl {verb}` is not simulated. These verbs work: {supported}."
            )
        return complain(call, f"Unknown command verb '{verb}'.\n[simulated] These verbs work: {supported}.")
    if not names:
        return complain(call, "Too few arguments.")
    status = 0
    actions: list[Callable[[], None]] = []
    for name in map(unit_name, dict.fromkeys(names)):
        charge(50)
        service = systemd.load(name)
        if service is None or not (service.file.paths or verb == "stop"):
            status = report_missing(call, verb, name)
            continue
        if verb in (*JOBS, "status", "cat") and systemd.read(name) != service.file:
            complain(call, UNIT_CHANGED_WARNING.format(name))
        if verb in QUERY_VERBS:
            status = run_query(call, verb, service, options) or status
        elif verb in JOB_FOR_NOW_FLAG:
            set_enabled(call, service, verb == "enable")
        job = JOB_FOR_NOW_FLAG.get(verb, verb) if "now" in options else verb
        actions += [partial(action, service) for action in JOBS.get(job, ())]
    return act(call, actions) if actions and not status else status


@PROGRAMS.register(
    "service",
    lacks="-hV full-restart status-all",
    dialect=Dialect("{word}: unrecognized service"),
    until_operand=True,
)
def service(call: Call) -> Outcome:
    """service NAME VERB"""
    return ["systemctl", *call.arguments[1:2], *call.arguments[:1]]


def report_missing(call: Call, verb: str, name: str) -> int:
    if verb in JOBS:
        why = "not loaded" if verb == "stop" else "not found"
        return complain(call, f"Failed to {verb} {name}: Unit {name} {why}.", NOT_INSTALLED)
    if verb in JOB_FOR_NOW_FLAG:
        return complain(call, f"Failed to {verb} unit: Unit file {name} does not exist.")
    if verb == "cat":
        return complain(call, f"No files found for {name}.")
    if verb == "status":
        return complain(call, f"Unit {name} could not be found.", NO_SUCH_UNIT)
    call.print("not-found\n" if verb == "is-enabled" else "inactive\n")
    return NO_SUCH_UNIT


def enablement(call: Call, name: str) -> str:
    return "enabled" if call.files.exists(f"{WANTS}/{name}") else "disabled"


def set_enabled(call: Call, service: Service, is_enabled: bool) -> None:
    link, path = f"{WANTS}/{service.name}", service.file.paths[0]
    if is_enabled and not call.files.exists(link):
        call.files.make_directory(WANTS, True)
        call.files.write(link, call.files.read(path))
        complain(call, f"Created symlink {link} → {path}.")
    elif not is_enabled and call.files.exists(link):
        call.files.remove(link)
        complain(call, f'Removed "{link}".')


def run_query(call: Call, verb: str, service: Service, options: dict[str, str]) -> int:
    """Carry out one of QUESTIONS."""
    if verb == "cat":
        call.print("\n".join(f"# {path}\n{text}" for path, text in call.inputs(list(service.file.paths))))
        return 0
    if verb == "status":
        print_lines(call, describe(call, service))
        count, journal = parse_count(options.get("n", ""), 10), journal_lines(call, [service.name])
        if count and journal:
            print_lines(call, ["", *(text for _, text in journal[-count:])])
        return 0 if service.state == ACTIVE else NOT_RUNNING
    state = enablement(call, service.name) if verb == "is-enabled" else service.state
    if "q" not in options:
        call.print(f"{state}\n")
    return 0 if verb == f"is-{state}" else NOT_RUNNING if verb == "is-active" else 1


def describe(call: Call, service: Service) -> list[str]:
    """Return the head of `systemctl status`."""
    (path, *drop_ins), state = service.file.paths, service.state
    lines = [
        f"{SIGNS.get(state, '●')} {service.title}",
        f"     Loaded: loaded ({path}; {enablement(call, service.name)}; preset: enabled)",
    ]
    for index, drop_in in enumerate(drop_ins):
        folder, _, name = drop_in.rpartition("/")
        lines += [f"{'' if index else 'Drop-In:':>12} {folder}", f"{'':13}└─{name}"]
    active = state if state == FAILED else f"{state} ({SUB_STATES[state]})"
    if state != ACTIVE and service.exit_code:
        active += f" (Result: {'signal' if service.exit_code == KILLED else 'exit-code'})"
    count, unit = largest_unit(call.tasks.now - service.since)
    since = f"{call.host.date(service.since):%a %Y-%m-%d %H:%M:%S} UTC; {count}{UNIT_SUFFIXES[unit]} ago"
    lines.append(f"     Active: {active} since {since}")
    if documentation := service.file.setting("Documentation"):
        lines.append(f"       Docs: {documentation}")
    invocation = host_of(call).machine.invocations.get(service.process)
    if state == ACTIVE and invocation:
        lines += [
            f"   Main PID: {service.pid} ({invocation.command[0].rpartition('/')[2]})",
            f"     CGroup: /system.slice/{service.name}",
            f"{'':13}└─{service.pid} {' '.join(invocation.command)}",
        ]
    elif service.pid or service.exit_code:
        command, ending = service.file.setting("ExecStart"), service.describe_exit()
        ending = ending.replace("status=9/KILL", "signal=KILL")
        lines += [
            f"    Process: {service.pid} ExecStart={command} ({ending})",
            f"   Main PID: {service.pid} ({ending})",
        ]
    return lines


def list_units(call: Call, systemd: Systemd, verb: str, options: dict[str, str]) -> int:
    if verb == "list-unit-files":
        names = {
            name: None for folder in FOLDERS for name in call.files.names(folder) if name.endswith(".service")
        }
        rows = [[name, enablement(call, name), "enabled"] for name in sorted(names)]
        head, what = ["UNIT FILE", "STATE", "PRESET"], "unit files"
    else:
        wanted = FAILED if "failed" in options else options.get("state")
        shows_all = "a" in options
        rows = [
            [f"  {name}", "loaded", unit.state, SUB_STATES[unit.state], unit.file.setting("Description")]
            for name, unit in sorted(systemd.services.items())
            if (
                wanted in (unit.state, SUB_STATES[unit.state])
                if wanted
                else shows_all or unit.state != INACTIVE
            )
        ]
        head, what = ["  UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"], "loaded units"
    return print_lines(call, [aligned([head, *rows]), "", f"{len(rows)} {what} listed."])
