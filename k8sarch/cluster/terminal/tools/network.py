"""ss, netstat and ip.

Source: iproute2, ss(8), ip-address(8) and ip-route(8); kubernetes.io, "Ports and Protocols".

Simplified: ss lists only listening TCP sockets, and ip can only delete and add the routes to the pods of
other nodes. The health ports of the components other than etcd are always bound to 127.0.0.1.
"""

import re
from functools import partial

from ...cni.address_plan import NODE_PREFIX, node_address, pod_range
from ...cni.dataplane import Dataplane
from ...kernel.addresses import ANY_ADDRESS, LOOPBACK
from ...kernel.binary import Invocation
from ...kubectl.printers import aligned
from ...runtime.commands.network import NETWORK
from ...shell.call import Call, Pause
from ...shell.dialects import GETOPT
from ...shell.options import Programs
from ..host import host_of
from .calls import act, complain, print_lines
from .containers import sandboxes_on
from .processes import processes_of

LOOPBACK_PORTS = (10248, 10249)
PORT_FILTER = re.compile(r"(?:\( )?(?:sport(?: ==?| eq)? :?|src :)(\d{1,5})(?: \))?", re.ASCII)
SSH_PORT = 22
PROGRAMS = Programs()


def sockets_of(invocation: Invocation) -> list[tuple[str, int]]:
    """Return the addresses and ports on which a component listens."""
    return list(invocation.sockets) or [
        (LOOPBACK if port in LOOPBACK_PORTS else ANY_ADDRESS, port) for port in invocation.ports
    ]


@PROGRAMS.register(
    "ss",
    "-4|--ipv4 -a|--all -l|--listening -n|--numeric -p|--processes -t|--tcp -u|--udp",
    lacks="-06AbDdEeFfHhiKMmNOorSsTVwxZz bpf cgroup context contexts dccp diag events extended family filter "
    "inet-sockopt info ipv6 kill memory mptcp net no-header oneline options packet query raw resolve sctp "
    "socket summary threads tipc tipcinfo tos unix vsock xdp",
    dialect=GETOPT,
    status=255,
)
@PROGRAMS.register(
    "netstat",
    "-4 -a|--all -l|--listening -n|--numeric -p|--programs -t|--tcp -u|--udp",
    lacks="-6CceFgiMNorSsUVvWwxZ cache context continuous extend fib groups interfaces masquerade numeric "
    "raw route sctp statistics symbolic timers udplite unix verbose wide",
    dialect=GETOPT,
    status=3,
)
def sockets(call: Call) -> int:
    """ss and netstat"""
    options, words = call.options, call.operands
    port_filter = PORT_FILTER.fullmatch(" ".join(words))
    if words and not port_filter:
        return call.print_error("[simulated] the only filter is: sport = :PORT")
    is_ss, invocations = call.name == "ss", host_of(call).machine.invocations
    rows = [
        ["State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process"]
        if is_ss
        else ["Proto", "Recv-Q", "Send-Q", "Local Address", "Foreign Address", "State", "PID/Program name"]
    ]
    lists_sockets = ("l" in options or "a" in options) and ("t" in options or "u" not in options)
    for entry in processes_of(call) if lists_sockets else ():
        bound = [(ANY_ADDRESS, SSH_PORT)] if entry.pid == 1 else []
        if entry.component:
            bound = sockets_of(invocations[entry.component])
        elif entry.container and (process := entry.container.process).config.has_host_network:
            bound = [
                (ANY_ADDRESS, port) for port in process.ports or process.image.ports if process.is_serving
            ]
        for address, port in bound:
            if not port or (port_filter and port != int(port_filter[1])):
                continue
            ends = f"{address}:{port}", "0.0.0.0:*"
            rows.append(
                ["LISTEN", "0", "4096", *ends, f'users:(("{entry.name}",pid={entry.pid},fd=3))']
                if is_ss
                else ["tcp", "0", "0", *ends, "LISTEN", f"{entry.pid}/{entry.name}"]
            )
    return print_lines(call, [aligned([row if "p" in options else row[:-1] for row in rows])])


def other_nodes(call: Call) -> list[str]:
    machine = host_of(call).machine
    machines = machine.world.machines.values()
    return [other.name for other in machines if other.role != "outside" and other is not machine]


def change_route(call: Call, adds: bool, words: list[str]) -> int | Pause:
    """ip route add, and ip route del"""
    if call.memory is not None:
        return 0
    machine = host_of(call).machine
    kernel = machine.world.process_as(f"{machine.name}/dataplane", Dataplane)
    target = next((name for name in other_nodes(call) if words[:1] == [pod_range(name)]), "")
    if kernel is None or not target:
        return call.print_error("[simulated] only the routes to the pods of other nodes can be changed")
    if adds != ((machine.name, target) in machine.world.links.missing_routes):
        return complain(call, f"RTNETLINK answers: {'File exists' if adds else 'No such process'}", 2)
    if adds and words[1:3] != ["via", node_address(target)]:
        return call.print_error(f"[simulated] this route must lead via the address of {target}")
    return act(call, [partial(kernel.add_route if adds else kernel.delete_route, target)])


@PROGRAMS.register_like(NETWORK, "ip")
def ip(call: Call) -> int | Pause:
    """ip address, ip link and ip route"""
    options, words = call.options, call.operands
    subject, verb, *rest = words if len(words) > 1 else (*(words or ["help"]), "show")
    if "route".startswith(subject) and verb in ("add", "del", "delete"):
        return change_route(call, verb == "add", rest)
    if verb not in ("show", "s", "list", "ls") or not any(
        name.startswith(subject) for name in ("address", "link", "route")
    ):
        return call.print_error("[simulated] these work: ip address, ip link, ip route")
    machine, own_ip = host_of(call).machine, call.host.ip
    pods = [
        sandbox for sandbox in reversed(sandboxes_on(machine)) if sandbox.is_ready and sandbox.ip != own_ip
    ]
    if subject.startswith("r"):
        missing = machine.world.links.missing_routes
        others = [name for name in other_nodes(call) if (machine.name, name) not in missing]
        routes = [f"default via {NODE_PREFIX}255.254 dev eth0"]
        routes += [f"{pod_range(name)} via {node_address(name)} dev eth0" for name in others]
        routes += [f"{sandbox.ip} dev veth{sandbox.id[:8]} scope host" for sandbox in pods]
        routes += [f"{NODE_PREFIX}0.0/16 dev eth0 proto kernel scope link src {own_ip}"]
        return print_lines(call, [route for route in routes if not rest or rest[-1] in route.split()])
    devices = [("lo", "127.0.0.1", "127.0.0.1/8"), ("eth0", own_ip, f"{own_ip}/16")]
    devices += [(f"veth{sandbox.id[:8]}", sandbox.ip, f"{sandbox.gateway}/32") for sandbox in pods]
    for number, (name, seed, address) in enumerate(devices, 1):
        if rest and rest[-1] != name:
            continue
        flags, mtu, state, scope = "BROADCAST,MULTICAST", 1_500, "UP", "global"
        link = f"ether 02:42:{bytes(map(int, seed.split('.'))).hex(':')} brd ff:ff:ff:ff:ff:ff"
        if name == "lo":
            flags, mtu, state, scope = "LOOPBACK", 65_536, "UNKNOWN", "host"
            link = "loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00"
        lines = [
            f"{number}: {name}: <{flags},UP,LOWER_UP> mtu {mtu} qdisc noqueue state {state}",
            f"    link/{link}",
        ]
        if subject.startswith("a"):
            lines.append(f"    inet {address} scope {scope} {name}")
        print_lines(call, [f"{name:16} {state:14} {address}"] if "b" in options else lines)
    return 0
