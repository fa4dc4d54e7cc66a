"""apt, apt-get, apt-cache and apt-mark, and the gpg that stores the key of a repository.

Source: kubernetes.io, "Installing kubeadm" and "Changing The Kubernetes Package Repository"; apt-get(8).

Simplified: apt installs only kubeadm, kubelet and kubectl. It takes no time and asks no questions. Every
machine already has containerd and crictl.
"""

import re
from fnmatch import fnmatchcase

from ...installation.node_files import package_files, write_tree
from ...installation.packages import ARMORED_KEY, HELD, INDEX, KEY, PACKAGES, REPOSITORY, SOURCES, installed
from ...installation.versions import SERIES, VERSIONS, Version
from ...kernel.cost import charge
from ...kernel.files import Files
from ...runtime.shell.call import Call
from ...systemd.systemd import Systemd
from ...systemd.units import lines_of
from ..host import host_of

FAILED = 100
PRESENT = (
    "apt-transport-https",
    "ca-certificates",
    "containerd",
    "cri-tools",
    "curl",
    "gnupg",
    "gpg",
    "etcd-client",
)
SOURCE = re.compile(r"deb (?:\[(?P<options>[^]]*)\] )?(?P<url>\w+://\S+) \S.*")
READING = "Reading package lists... Done\n"
TREE = f"{READING}Building dependency tree... Done\nReading state information... Done\n"


class AptError(Exception):
    """The text follows on "E: "."""


def apt(call: Call) -> int:
    """apt, apt-get and apt-cache"""
    options, words = call.options("ot")
    files = call.files
    charge(100 * len(words))
    try:
        match words:
            case ["update"]:
                update(call)
            case ["install" | "reinstall" as verb, *names]:
                call.print(TREE)
                change(call, choose(call, names, verb == "reinstall" or "--reinstall" in options), options)
            case ["upgrade" | "dist-upgrade" | "full-upgrade"]:
                call.print(TREE)
                names = [name for name in PACKAGES if installed(files, name) and name not in held(files)]
                change(call, choose(call, names, False), options)
            case ["remove" | "purge" | "autoremove", *names]:
                call.print(TREE)
                if any(name not in PACKAGES for name in names):
                    raise AptError(f"[simulated] Only these packages can be removed: {', '.join(PACKAGES)}")
                change(call, {name: None for name in names if installed(files, name)}, options)
            case ["madison" | "policy" | "list" as verb, *names]:
                for name in PACKAGES:
                    if name in names or not names:
                        call.print(describe(files, verb, name))
            case _:
                raise AptError(f"Invalid operation {''.join(words[:1])}")
    except AptError as error:
        call.tasks.write(call.task, 2, f"E: {error}\n")
        return FAILED
    return 0


def update(call: Call) -> None:
    """Read the lists of the repositories. Raises AptError."""
    files, found = call.files, []
    known = {REPOSITORY.format(series): series for series in SERIES}
    call.print("Hit:1 http://archive.ubuntu.com/ubuntu noble InRelease\n")
    for path in (f"{SOURCES}/{name}" for name in files.names(SOURCES) if name.endswith(".list")):
        for number, line in enumerate(lines_of(files.content(path) or ""), 1):
            if not (source := SOURCE.fullmatch(" ".join(line.split()))):
                raise AptError(f"Malformed entry {number} in list file {path} (URI parse)")
            url, keyring = source["url"].rstrip("/"), re.search(r"signed-by=(\S+)", source["options"] or "")
            if url not in known:
                advice = f"[simulated] These exist: {', '.join(known)}"
                raise AptError(f"The repository '{url}  Release' does not have a Release file.\n{advice}")
            if not keyring or KEY not in (files.content(call.path(keyring[1])) or "")[:200]:
                call.print(
                    f"W: GPG error: {url}  InRelease: The following signatures couldn't be verified because "
                    f"the public key is not available: NO_PUBKEY {KEY}\n"
                )
                raise AptError(f"The repository '{url}  InRelease' is not signed.")
            found.append(known[url])
            call.print(f"Get:{len(found) + 1} {url}  InRelease [1,227 B]\n")
    write_tree(files, {INDEX: "".join(f"{series}\n" for series in SERIES if series in found)})
    call.print(READING)


def label(version: Version | None) -> str:
    """Return a version as its package has it."""
    return f"{str(version)[1:]}-1.1" if version else "(none)"


def offered(files: Files) -> list[Version]:
    """Return the versions that the last update found, the newest first."""
    series = lines_of(files.content(INDEX) or "")
    return [each for each in reversed(VERSIONS) if each.series in series]


def held(files: Files) -> list[str]:
    return lines_of(files.content(HELD) or "")


def describe(files: Files, verb: str, name: str) -> str:
    present, versions = installed(files, name), offered(files)
    if verb == "madison":
        return "".join(
            f"{name:>10} | {label(v)} | {REPOSITORY.format(v.series)}  Packages\n" for v in versions
        )
    best = max(filter(None, (present, *versions)), default=None)
    if verb == "policy":
        return f"{name}:\n  Installed: {label(present)}\n  Candidate: {label(best)}\n"
    state = " [installed]" if present == best else f" [upgradable from: {label(present)}]" if present else ""
    return f"{name}/unknown {label(best)} amd64{state}\n" if best else ""


def choose(call: Call, words: list[str], reinstalls: bool) -> dict[str, Version | None]:
    """Return the versions to install for words such as kubeadm=1.37.0-*. Raises AptError."""
    chosen: dict[str, Version | None] = {}
    for name, _, pattern in (word[:80].partition("=") for word in words):
        if name in PRESENT:
            call.print(f"{name} is already the newest version.\n")
            continue
        present = installed(call.files, name)
        versions = list(filter(None, (present, *offered(call.files))))
        if name not in PACKAGES or not versions:
            raise AptError(f"Unable to locate package {name}")
        best = max((each for each in versions if fnmatchcase(label(each), pattern or "*")), default=None)
        if best is None:
            raise AptError(f"Version '{pattern}' for '{name}' was not found")
        if best == present and not reinstalls:
            call.print(f"{name} is already the newest version ({label(best)}).\n")
        else:
            chosen[name] = best
    return chosen


def change(call: Call, wanted: dict[str, Version | None], options: dict[str, str]) -> None:
    """Install packages, and remove those without a version. A kubelet that runs is not restarted."""
    files, systemd = call.files, host_of(call).machine.component("systemd", Systemd)
    before = {name: installed(files, name) for name in wanted}
    if "y" in options or "--yes" in options:
        if "--allow-change-held-packages" not in options and any(name in held(files) for name in wanted):
            raise AptError("Held packages were changed and -y was used without --allow-change-held-packages.")
        is_down = any(new and new < (before[name] or new) for name, new in wanted.items())
        if is_down and "--allow-downgrades" not in options:
            raise AptError("Packages were downgraded and -y was used without --allow-downgrades.")
    new, gone = list(before.values()).count(None), list(wanted.values()).count(None)
    call.print(
        f"{len(wanted) - new - gone} upgraded, {new} newly installed, {gone} to remove and 0 not upgraded.\n"
    )
    for name, version in sorted(wanted.items()):
        tree = package_files(name, str(version))
        if version is None:
            call.print(f"Removing {name} ({label(before[name])}) ...\n")
            if service := systemd.load(f"{name}.service"):
                systemd.after(0, service.stop)
            for path in filter(files.is_file, tree):
                files.remove(path)
            continue
        over = f" over ({label(before[name])})" if before[name] else ""
        call.print(
            f"Unpacking {name} ({label(version)}){over} ...\nSetting up {name} ({label(version)}) ...\n"
        )
        write_tree(
            files, {path: text for path, text in tree.items() if not (over and path.startswith("/etc/"))}
        )
    systemd.reload()


def apt_mark(call: Call) -> int:
    """apt-mark"""
    verb, *names = call.options()[1] or [""]
    marked = dict.fromkeys(held(call.files), True)
    if verb == "showhold":
        call.print("".join(f"{name}\n" for name in marked))
        return 0
    if verb not in ("hold", "unhold"):
        return call.print_error(f"Invalid operation {verb}", FAILED)
    for name in names:
        if name not in (*PACKAGES, *PRESENT):
            return call.print_error(f"Unable to locate package {name}", FAILED)
        marked[name] = verb == "hold"
        call.print(f"{name} set on hold.\n" if marked[name] else f"Canceled hold on {name}.\n")
    write_tree(call.files, {HELD: "".join(f"{name}\n" for name in sorted(marked) if marked[name])})
    return 0


def gpg(call: Call) -> int:
    """gpg --dearmor"""
    options, names = call.options("o", {"--output": "o"})
    if "--dearmor" not in options:
        return call.print_error("[simulated] Only --dearmor is possible.", 2)
    if not any(ARMORED_KEY in text for _, text in call.inputs(names)):
        return call.print_error("no valid OpenPGP data found.", 2)
    if "o" in options:
        call.files.write(call.path(options["o"]), KEY)
    else:
        call.print(KEY)
    return 0
