"""The commands with which a container looks up names and examines its network."""

from itertools import pairwise

from ...cni.address_plan import DNS_SERVER
from ...cni.names import LOOKUP_TIMEOUT
from ...kernel.clock import seconds
from ...shell.call import Call, NotSimulated, Outcome, Pause, parse_count
from ...shell.dialects import BUSYBOX, BUSYBOX_USAGE, GETOPT, LETTERS_ONLY, Dialect
from ...shell.options import Programs
from .container import get_container

NSLOOKUP = Dialect(
    "*** Invalid option: {rest}", has_clusters=False, in_busybox=BUSYBOX_USAGE._replace(has_clusters=False)
)
IP = Dialect(
    'Option "-{name}" is unknown, try "ip -help".',
    status=255,
    has_clusters=False,
    in_busybox=BUSYBOX_USAGE._replace(has_clusters=False),
)
IFCONFIG = Dialect(
    "ifconfig: option `{word}' not recognised.",
    in_busybox=Dialect("ifconfig: {word}: error fetching interface information: Device not found"),
)
NETWORK = Programs()


def wait_for_dns(call: Call) -> Outcome:
    """Wait in vain for the answer of a DNS server."""
    if call.memory is None:
        return Pause(LOOKUP_TIMEOUT)
    call.print("" if call.name == "getent" else ";; connection timed out; no servers could be reached\n")
    return 2 if call.name == "getent" else 1


@NETWORK.register(
    "nslookup",
    "-t|-type|-q|-query|-querytype= -debug -nodebug -port= -retry= -search -timeout=",
    lacks="all class d2 domain fail ndots nod2 nofail norecurse nosearch novc recurse vc",
    dialect=NSLOOKUP,
)
def look_up(call: Call) -> Outcome:
    """nslookup"""
    if not get_container(call).has_dns:
        return wait_for_dns(call)
    if asks_for_services(call):
        return print_service_records(call)
    words = call.operands
    name = words[0] if words else "localhost"
    full_name, addresses = get_container(call).look_up(name)
    if get_container(call).has_old_nslookup:
        call.print(
            f"Server:    {DNS_SERVER}\nAddress 1: {DNS_SERVER} kube-dns.kube-system.svc.cluster.local\n\n"
        )
        if not addresses:
            return call.print_error(f"can't resolve '{name}'")
        rows = [f"Address {number}: {address} {full_name}\n" for number, address in enumerate(addresses, 1)]
        call.print(f"Name:      {name}\n" + "".join(rows))
        return 0
    call.print(f"Server:\t\t{DNS_SERVER}\nAddress:\t{DNS_SERVER}:53\n\n")
    aliases = get_container(call).aliases(name)
    call.print("".join(f"{alias}\tcanonical name = {target}\n" for alias, target in pairwise(aliases)))
    if not addresses and not aliases:
        call.print(f"** server can't find {name}: NXDOMAIN\n\n")
        return 1
    call.print("".join(f"Name:\t{full_name}\nAddress: {address}\n" for address in addresses) + "\n")
    return 0


def asks_for_services(call: Call) -> bool:
    """Return whether the arguments name the record type SRV, as in `dig SRV` or `nslookup -type=srv`."""
    types = [call.options.get("t", ""), *call.operands]
    return len(call.arguments) > 1 and "srv" in map(str.lower, types)


def print_service_records(call: Call) -> Outcome:
    """nslookup, dig and host, for the record type SRV"""
    names = [word for word in call.operands if not word.startswith(("+", "@")) and word.lower() != "srv"]
    full_name, records = get_container(call).service_records(names[0] if names else "")
    if call.name == "dig":
        head = "" if "+short" in call.arguments else f"{full_name}.\t30\tIN\tSRV\t"
        call.print("".join(f"{head}{record}\n" for record in records))
        return 0
    if not records:
        call.print(f"** server can't find {full_name}: NXDOMAIN\n")
        return 1
    separator = " has SRV record " if call.name == "host" else "\tservice = "
    call.print("".join(f"{full_name}{separator}{record}\n" for record in records))
    return 0


@NETWORK.register("dig", "-4 -c= -p= -t=", lacks="-6bfhkmqruvxy", dialect=Dialect("Invalid option: {word}"))
@NETWORK.register(
    "host",
    "-4 -T -v -c= -R= -t= -W=",
    lacks="-6AaCdilmNprsUVw",
    dialect=Dialect("host: illegal option -- -", "host: illegal option -- {name}"),
)
@NETWORK.register("getent", lacks="-?AisV no-addrconfig no-idn service usage", dialect=GETOPT, status=64)
def dig(call: Call) -> Outcome:
    """dig, host and getent hosts"""
    if not get_container(call).has_dns:
        return wait_for_dns(call)
    if asks_for_services(call):
        return print_service_records(call)
    words = [word for word in call.operands if not word.startswith(("+", "@")) and word not in ("hosts", "A")]
    name = words[0] if words else ""
    full_name, addresses = get_container(call).look_up(name)
    if call.name == "getent":
        call.print("".join(f"{address:15} {full_name}\n" for address in addresses[:1]))
        return 0 if addresses else 2
    if call.name == "host":
        missing = f"Host {name} not found: 3(NXDOMAIN)\n"
        call.print("".join(f"{full_name} has address {address}\n" for address in addresses) or missing)
        return int(not addresses)
    if "+short" in call.arguments:
        call.print("".join(f"{address}\n" for address in addresses))
        return 0
    rows = "".join(f"{full_name}.\t30\tIN\tA\t{address}\n" for address in addresses)
    status = "NOERROR" if addresses else "NXDOMAIN"
    call.print(
        f";; ->>HEADER<<- opcode: QUERY, status: {status}\n\n;; ANSWER SECTION:\n{rows}\n"
        f";; SERVER: {DNS_SERVER}#53\n"
    )
    return 0


@NETWORK.register(
    "ping",
    "-4 -n -c= -w= -W=",
    lacks="-6AaBbCDdeFfhIiLlMmNOpQqRSsTtUVv",
    dialect=LETTERS_ONLY._replace(in_busybox=BUSYBOX),
    status=2,
)
def ping(call: Call) -> Outcome:
    """ping"""
    options, words = call.options, call.operands
    name = words[0] if words else ""
    _, addresses = get_container(call).look_up(name)
    if not addresses:
        return call.print_error(f"bad address '{name}'")
    limit = parse_count(options.get("c", ""), 0)
    sent, received = call.memory or (0, 0)
    if sent == 0:
        call.print(f"PING {name} ({addresses[0]}): 56 data bytes\n")
    if not limit or sent < limit:
        is_reachable = get_container(call).reaches(addresses[0])
        if is_reachable:
            call.print(f"64 bytes from {addresses[0]}: seq={sent} ttl=62 time=0.312 ms\n")
        return Pause(seconds(1), (sent + 1, received + is_reachable))
    loss = 100 * (sent - received) // sent
    call.print(
        f"\n--- {name} ping statistics ---\n"
        f"{sent} packets transmitted, {received} packets received, {loss}% packet loss\n"
    )
    return int(received == 0)


@NETWORK.register(
    "ip",
    "-4 -a|-all -b|-br|-brief -c|-color[=] -r|-resolve",
    lacks="-06BdfhjlMNnopstV batch details family force human iec json loops netns numeric oneline pretty "
    "rcvbuf statistics stats timestamp tshort",
    dialect=IP,
)
@NETWORK.register("ifconfig", "-a", lacks="-sv", dialect=IFCONFIG)
def print_interfaces(call: Call) -> int:
    """ip and ifconfig"""
    subject = next(iter(call.operands), "")
    if call.name == "ip" and not "address".startswith(subject) and not "link".startswith(subject):
        raise NotSimulated(f"`ip {subject}` in a container")
    call.print(
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo\n"
        f"2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450\n    inet {call.host.ip}/24 scope global eth0\n"
    )
    return 0
