"""Tools that prepare a machine for Kubernetes: sysctl, modprobe, hostname, mkswap, swapon and swapoff.

Source: sysctl(8), mkswap(8), swapon(8), hostnamectl(1); kubernetes.io, "Container Runtimes".
"""

from ...kernel import proc
from ...kernel.files import FileFault
from ...shell.call import Call
from ...shell.commands import system
from ...shell.commands.files import FILES, change_nothing, short_size
from ...shell.dialects import GETOPT
from ...shell.options import Programs
from ...systemd import boot
from ...systemd.units import lines_of
from .calls import print_lines

SWAP_MIN = 40 * 1_024
PROGRAMS = Programs()


@PROGRAMS.register(
    "sysctl",
    "-a|--all -e|--ignore -n|--values -q|--quiet -w|--write -p|--load[=] --system",
    lacks="-AbdfhNorVXx binary deprecated dry-run names pattern",
    dialect=GETOPT,
    status=0,
)
def sysctl(call: Call) -> int:
    """sysctl"""
    options, words = call.options, call.operands
    if "system" in options:
        words = boot.list_sysctl_files(call.files)
        print_lines(call, [f"* Applying {path} ..." for path in words])
    if "system" in options or "p" in options:
        paths = map(call.path, words or [options.get("p") or boot.SYSCTL_FILE])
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


@PROGRAMS.register(
    "modprobe",
    "-a|--all -q|--quiet -r|--remove -v|--verbose",
    lacks="-bCcDdfhinRSsVw config dirname dry-run dump-modversions first-time force ignore remove "
    "resolve-alias set-version show showconfig syslog use-blacklist wait",
    dialect=GETOPT,
)
def modprobe(call: Call) -> int:
    """modprobe. containerd has already loaded overlay."""
    options, names = call.options, call.operands
    for name in names if "a" in options or "r" in options else names[:1]:
        if name != "br_netfilter":
            if name != "overlay" or "r" in options:
                call.print_error(f"[simulated] The module {name} has no effect here.")
        elif "r" not in options:
            proc.load_bridge_filter(call.files)
        elif call.files.exists(proc.BRIDGE):
            call.files.remove(proc.BRIDGE)
    return 0 if names else call.print_error("ERROR: missing parameters. See -h.")


@PROGRAMS.register(
    "mkswap", "-f|--force -L|--label=", lacks="-chpqUVv check lock pagesize quiet swapversion uuid verbose"
)
def mkswap(call: Call) -> int:
    """mkswap"""
    name = "".join(call.operands[:1])
    if not call.files.is_file(path := call.path(name)):
        return call.print_error(f"cannot open {name}: No such file or directory")
    if (size := call.files.size(path)) < SWAP_MIN:
        return call.print_error("error: swap area needs to be at least 40 KiB")
    call.files.enlarge(path, size, proc.SWAP_SIGNATURE)
    usable = size - proc.PAGE_SIZE
    text = short_size(usable)
    call.print(f"Setting up swapspace version 1, size = {text[:-1]} {text[-1]}iB ({usable} bytes)\n")
    return 0


@PROGRAMS.register(
    "swapon",
    "-a|--all -p|--priority= -s|--summary -v|--verbose --show[=]",
    lacks="-defhLoUV bytes discard fixpgsz ifexists noheadings options raw",
)
def swapon(call: Call) -> int:
    """swapon"""
    options, names = call.options, call.operands
    swaps, status = proc.read_swaps(call.files), 0
    if "a" in options:
        names = [path for path in boot.list_swap_files(call.files) if path not in swaps]
    elif swaps and "s" in options:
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


@PROGRAMS.register("swapoff", "-a|--all -v|--verbose", lacks="-hLUV", status=16)
def swapoff(call: Call) -> int:
    """swapoff"""
    options, names = call.options, call.operands
    swaps, status = proc.read_swaps(call.files), 0
    if "a" in options:
        swaps.clear()
    elif not names:
        return call.print_error("bad usage", 16)
    for name in names:
        if swaps.pop(call.path(name), None) is None:
            status = call.print_error(f"{name}: swapoff failed: Invalid argument", 4)
    proc.write_swaps(call.files, swaps)
    return status


@PROGRAMS.register_like(system.SYSTEM, "hostname")
@PROGRAMS.register(
    "hostnamectl",
    "--no-ask-password --static --transient",
    lacks="-HhM host json machine pretty",
    dialect=GETOPT,
)
def hostname(call: Call) -> int:
    """hostname and hostnamectl. Only the name that hostnamectl sets outlasts a reboot."""
    match call.name, call.operands:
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


@PROGRAMS.register_like(FILES, "chmod")
def change_mode(call: Call) -> int:
    """chmod"""
    return change_nothing(call) or call.print_error("[simulated] File modes have no effect here.", 0)


@PROGRAMS.register_like(system.SYSTEM, "mount")
def mount(call: Call) -> int:
    """mount"""
    if call.arguments:
        return call.print_error("[simulated] Nothing can be mounted here.")
    return print_lines(call, ["/dev/sda1 on / type ext4 (rw,relatime)"])
