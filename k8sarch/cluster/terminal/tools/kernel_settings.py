"""Tools that prepare a machine for Kubernetes: sysctl, modprobe, hostname, mkswap, swapon and swapoff.

Source: sysctl(8), mkswap(8), swapon(8), hostnamectl(1); kubernetes.io, "Container Runtimes".
"""

from ...kernel import proc
from ...kernel.files import FileFault
from ...shell.call import Call
from ...shell.commands import system
from ...shell.commands.files import change_nothing, short_size
from ...systemd import boot
from ...systemd.units import lines_of
from .calls import print_lines

SWAP_MIN = 40 * 1_024


def sysctl(call: Call) -> int:
    """sysctl"""
    options, words = call.options()
    if "--system" in options:
        words = boot.list_sysctl_files(call.files)
        print_lines(call, [f"* Applying {path} ..." for path in words])
    if "--system" in options or "p" in options:
        paths = map(call.path, words or [boot.SYSCTL_FILE])
        words = [line for path in paths for line in lines_of(call.files.read(path))]
    elif not words:
        return call.print_error("[simulated] Name a parameter. The kernel has only those in /proc/sys.")
    status = 0
    for path, value in map(boot.parse_setting, words):
        name = path.removeprefix("/proc/sys/").replace("/", ".")
        boot.set_parameter(call.files, path, value)
        if not call.files.is_file(path):
            status = call.print_error(f"cannot stat {path}: No such file or directory")
        elif "q" not in options:
            call.print(("" if "n" in options else f"{name} = ") + call.files.read(path))
        if not path.startswith((*proc.DEFAULTS, proc.HOSTNAME, proc.BRIDGE)):
            call.print_error(f"[simulated] {name} has no effect here.")
    return status


def modprobe(call: Call) -> int:
    """modprobe. containerd has already loaded overlay."""
    options, names = call.options()
    for name in names if "a" in options or "r" in options else names[:1]:
        if name != "br_netfilter":
            if name != "overlay" or "r" in options:
                call.print_error(f"[simulated] The module {name} has no effect here.")
        elif "r" not in options:
            proc.load_bridge_filter(call.files)
        elif call.files.exists(proc.BRIDGE):
            call.files.remove(proc.BRIDGE)
    return 0 if names else call.print_error("ERROR: missing parameters. See -h.")


def mkswap(call: Call) -> int:
    """mkswap"""
    name = "".join(call.options("L")[1][:1])
    if not call.files.is_file(path := call.path(name)):
        return call.print_error(f"cannot open {name}: No such file or directory")
    if (size := call.files.size(path)) < SWAP_MIN:
        return call.print_error("error: swap area needs to be at least 40 KiB")
    call.files.enlarge(path, size, proc.SWAP_SIGNATURE)
    usable = size - proc.PAGE_SIZE
    text = short_size(usable)
    call.print(f"Setting up swapspace version 1, size = {text[:-1]} {text[-1]}iB ({usable} bytes)\n")
    return 0


def swapon(call: Call) -> int:
    """swapon"""
    options, names = call.options("p")
    swaps, status = proc.read_swaps(call.files), 0
    if "a" in options or "--all" in options:
        names = [path for path in boot.list_swap_files(call.files) if path not in swaps]
    elif swaps and ("s" in options or "--summary" in options):
        call.print(call.files.read(proc.SWAPS))
    elif swaps and not names:
        width = max(map(len, swaps))
        call.print(f"{'NAME':{width}} TYPE  SIZE USED PRIO\n")
        for number, (path, size) in enumerate(swaps.items(), 2):
            call.print(f"{path:{width}} file {short_size(size * 1_024):>5}   0B {-number:4}\n")
    for name in names:
        try:
            proc.enable_swap(call.files, call.path(name))
        except FileFault as fault:
            prefix = "" if call.files.is_file(call.path(name)) else "cannot open "
            status = call.print_error(f"{prefix}{name}: {fault}", 255)
    return status


def swapoff(call: Call) -> int:
    """swapoff"""
    options, names = call.options()
    swaps, status = proc.read_swaps(call.files), 0
    if "a" in options or "--all" in options:
        swaps.clear()
    elif not names:
        return call.print_error("bad usage", 16)
    for name in names:
        if swaps.pop(call.path(name), None) is None:
            status = call.print_error(f"{name}: swapoff failed: Invalid argument", 4)
    proc.write_swaps(call.files, swaps)
    return status


def hostname(call: Call) -> int:
    """hostname and hostnamectl. Only the name that hostnamectl sets outlasts a reboot."""
    match call.name, call.options()[1]:
        case "hostname", []:
            return system.hostname(call)
        case "hostname", [name]:
            pass
        case "hostnamectl", ["set-hostname" | "hostname", name]:
            call.files.write("/etc/hostname", f"{name}\n")
        case _:
            return call.print_error("[simulated] These work: hostname [NAME], hostnamectl set-hostname NAME")
    proc.write_value(call.files, proc.HOSTNAME, name)
    return 0


def change_mode(call: Call) -> int:
    """chmod"""
    return change_nothing(call) or call.print_error("[simulated] File modes have no effect here.", 0)


def mount(call: Call) -> int:
    """mount"""
    if call.arguments:
        return call.print_error("[simulated] Nothing can be mounted here.")
    return print_lines(call, ["/dev/sda1 on / type ext4 (rw,relatime)"])
