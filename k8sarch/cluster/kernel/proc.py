"""The state of a machine's kernel, as files in /proc: parameters, swap and modules.

Source: proc(5), swapon(2); the defaults are those of Ubuntu 24.04.

Simplified: of the kernel parameters, only the host name, `net.ipv4.ip_forward` and those that the kubelet
checks have an effect. Swap is never used. The only module is br_netfilter, which kindnet does not need.
"""

import posixpath

from .files import FileFault, Files

SWAPS, FORWARDING = "/proc/swaps", "/proc/sys/net/ipv4/ip_forward"
HOSTNAME, BRIDGE = "/proc/sys/kernel/hostname", "/proc/sys/net/bridge"
NO_SWAP = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"
SWAP_SIGNATURE = "SWAPSPACE2"
PAGE_SIZE = 4_096  # the first page of a swap file is its header
TUNABLES = {  # path → its default, and the value that the kubelet needs
    "/proc/sys/vm/overcommit_memory": ("0\n", "1\n"),
    "/proc/sys/vm/panic_on_oom": ("0\n", "0\n"),
    "/proc/sys/kernel/panic": ("0\n", "10\n"),
    "/proc/sys/kernel/panic_on_oops": ("0\n", "1\n"),
}
DEFAULTS = {FORWARDING: "0\n", **{path: default for path, (default, _) in TUNABLES.items()}}


def read_value(files: Files, path: str) -> str:
    """Return the value of a parameter, or "" if the kernel has none at this path."""
    return (files.content(path) or "")[:64].strip()


def write_value(files: Files, path: str, value: str) -> None:
    """Set a parameter. Raises FileFault."""
    files.make_directory(posixpath.dirname(path), with_parents=True)
    files.write(path, f"{value.strip()}\n")


def load_bridge_filter(files: Files) -> None:
    """Load the module br_netfilter, which brings its own parameters. Raises FileFault."""
    if files.exists(BRIDGE):
        return
    for family in ("arp", "ip", "ip6"):
        write_value(files, f"{BRIDGE}/bridge-nf-call-{family}tables", "1")


def read_swaps(files: Files) -> dict[str, int]:
    """Return the size in KiB of each swap file that is in use."""
    rows = [line.split() for line in (files.content(SWAPS) or "")[:PAGE_SIZE].splitlines()[1:]]
    return {row[0]: int(row[2][:15]) for row in rows if len(row) == 5 and row[2].isdecimal()}


def write_swaps(files: Files, swaps: dict[str, int]) -> None:
    """Replace the swap files that are in use. Raises FileFault."""
    rows = [
        f"{path:39} file\t\t{size}\t\t0\t\t{-number}\n"
        for number, (path, size) in enumerate(swaps.items(), 2)
    ]
    files.write(SWAPS, NO_SWAP + "".join(rows))


def enable_swap(files: Files, path: str) -> None:
    """Use a file that mkswap has prepared. Raises FileFault."""
    if not files.read(path).startswith(SWAP_SIGNATURE):
        raise FileFault("read swap header failed")
    if path in (swaps := read_swaps(files)):
        raise FileFault("swapon failed: Device or resource busy")
    write_swaps(files, swaps | {path: (files.size(path) - PAGE_SIZE) // 1_024})
