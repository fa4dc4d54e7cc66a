"""apt, apt-get, apt-cache and apt-mark, and the gpg that stores the key of a repository.

Source: kubernetes.io, "Installing kubeadm" and "Changing The Kubernetes Package Repository"; apt-get(8).

Simplified: apt installs only kubeadm, kubelet, kubectl and containerd.io, which replaces the configuration
of containerd. It takes no time and asks no questions. Every machine already has containerd and crictl.
"""

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase

from ...installation.node_files import CODENAME, CONTAINERD_CONFIG, package_files, write_tree
from ...installation.packages import (
    ARMORED_KEY,
    DOCKER_KEY,
    DOCKER_REPOSITORIES,
    HELD,
    INDEX,
    KEY,
    PACKAGES,
    REPOSITORY,
    SOURCES,
    installed,
)
from ...installation.versions import SERIES, VERSIONS, Version
from ...kernel.cost import charge
from ...kernel.files import Files
from ...runtime.commands import programs
from ...shell.call import Call, Outcome
from ...shell.dialects import GETOPT, Dialect
from ...shell.options import Programs
from ...systemd.systemd import Systemd
from ...systemd.units import lines_of
from ..host import host_of
from .calls import act

FAILED = 100
PREINSTALLED = (
    "apt-transport-https",
    "ca-certificates",
    "containerd",
    "cri-tools",
    "curl",
    "gnupg",
    "gnupg2",
    "gpg",
    "lsb-release",
    "wget",
    "etcd-client",
)
RUNTIME, RUNTIME_FOLDER = "containerd.io", "/usr/share/doc/containerd.io"  # Docker's package of containerd
SOURCE = re.compile(r"deb (?:\[(?P<options>[^]]*)\] )?(?P<url>\w+://\S+) \S.*")
READING = "Reading package lists... Done\n"
TREE = f"{READING}Building dependency tree... Done\nReading state information... Done\n"
PROGRAMS = Programs()


class AptError(Exception):
    """The text follows on "E: "."""


@PROGRAMS.register_like(programs.PROGRAMS, "apt apt-get")
@PROGRAMS.register(
    "apt-cache",
    "-a|--all-versions -o|--option= -q|--quiet",
    lacks="-cfghinpsv full generate important installed names-only recurse",
    dialect=programs.APT,
)
def apt(call: Call) -> Outcome:
    """apt, apt-get and apt-cache"""
    if call.memory is not None:
        return 0
    options, words = call.options, call.operands
    files = call.files
    charge(100 * len(words))
    try:
        match words:
            case ["update"]:
                update(call)
            case ["install" | "reinstall" as verb, *names]:
                call.print(TREE)
                adds_runtime = RUNTIME in names and not files.exists(RUNTIME_FOLDER)
                if adds_runtime and "docker" not in lines_of(files.content(INDEX) or ""):
                    raise AptError(f"Unable to locate package {RUNTIME}")
                if adds_runtime:
                    names = [name for name in names if name != RUNTIME]
                if names or not adds_runtime:
                    change(
                        call,
                        choose_versions(call, names, verb == "reinstall" or "reinstall" in options),
                        options,
                    )
                return install_runtime(call) if adds_runtime else 0
            case ["upgrade" | "dist-upgrade" | "full-upgrade"]:
                call.print(TREE)
                names = [
                    name
                    for name in PACKAGES
                    if installed(files, name) and name not in read_held_packages(files)
                ]
                change(call, choose_versions(call, names, False), options)
            case ["remove" | "purge" | "autoremove", *names]:
                call.print(TREE)
                if any(name not in PACKAGES for name in names):
                    raise AptError(f"[simulated] Only these packages can be removed: {', '.join(PACKAGES)}")
                change(call, {name: None for name in names if installed(files, name)}, options)
            case ["madison" | "policy" | "list" as verb, *names]:
                for name in names or PACKAGES:
                    if name not in PACKAGES:
                        raise AptError(
                            f"[simulated] Only these packages can be listed: {', '.join(PACKAGES)}"
                        )
                    call.print(describe(files, verb, name))
            case _:
                raise AptError(
                    "[simulated] These work: update, install, upgrade, remove, list, madison, policy"
                )
    except AptError as error:
        call.tasks.write(call.task, 2, f"E: {error}\n")
        return FAILED
    return 0


def read_sources(files: Files) -> Iterator[tuple[str, str]]:
    """Yield the URL of each repository, and the path of its key or "". Raises AptError."""
    for path in (f"{SOURCES}/{name}" for name in files.names(SOURCES)):
        text = files.content(path) or ""
        charge(len(text) // 10)
        for stanza in text.split("\n\n") if path.endswith(".sources") else ():
            fields = dict(line.replace(" ", "").partition(":")[::2] for line in lines_of(stanza))
            if "URIs" in fields:
                yield fields["URIs"].rstrip("/"), fields.get("Signed-By", "")
        for number, line in enumerate(lines_of(text) if path.endswith(".list") else (), 1):
            if not (source := SOURCE.fullmatch(" ".join(line.split()))):
                raise AptError(f"Malformed entry {number} in list file {path} (URI parse)")
            keyring = re.search(r"signed-by=(\S+)", source["options"] or "")
            yield source["url"].rstrip("/"), keyring[1] if keyring else ""


def update(call: Call) -> None:
    """Read the lists of the repositories. Raises AptError, after it has read those that work."""
    files, available, errors = call.files, [], []
    series_by_url = {REPOSITORY.format(series): series for series in SERIES}
    series_by_url |= dict.fromkeys(DOCKER_REPOSITORIES, "docker")
    call.print(f"Hit:1 http://archive.ubuntu.com/ubuntu {CODENAME} InRelease\n")
    for url, keyring in read_sources(files):
        key, suite = (DOCKER_KEY, CODENAME) if url in DOCKER_REPOSITORIES else (KEY, "")
        if url not in series_by_url:
            advice = f"[simulated] These exist: {', '.join(series_by_url)}"
            errors.append(f"The repository '{url}  Release' does not have a Release file.\n{advice}")
        elif key not in (files.content(call.path(keyring)) or "")[:200]:
            call.print(
                f"W: GPG error: {url} {suite} InRelease: The following signatures couldn't be verified "
                f"because the public key is not available: NO_PUBKEY {key}\n"
            )
            errors.append(f"The repository '{url} {suite} InRelease' is not signed.")
        else:
            available.append(series_by_url[url])
            call.print(f"Get:{len(available) + 1} {url} {suite} InRelease [1,227 B]\n")
    write_tree(files, {INDEX: "".join(f"{name}\n" for name in (*SERIES, "docker") if name in available)})
    call.print(READING)
    if errors:
        raise AptError("\nE: ".join(errors))


def label(version: Version | None) -> str:
    """Return a version as its package has it."""
    return f"{str(version)[1:]}-1.1" if version else "(none)"


def read_available_versions(files: Files) -> list[Version]:
    """Return the versions that the last update found, the newest first."""
    series = lines_of(files.content(INDEX) or "")
    return [version for version in reversed(VERSIONS) if version.series in series]


def read_held_packages(files: Files) -> list[str]:
    return lines_of(files.content(HELD) or "")


def describe(files: Files, verb: str, name: str) -> str:
    current, versions = installed(files, name), read_available_versions(files)
    if verb == "madison":
        return "".join(
            f"{name:>10} | {label(v)} | {REPOSITORY.format(v.series)}  Packages\n" for v in versions
        )
    best = max(filter(None, (current, *versions)), default=None)
    if verb == "policy":
        return f"{name}:\n  Installed: {label(current)}\n  Candidate: {label(best)}\n"
    state = " [installed]" if current == best else f" [upgradable from: {label(current)}]" if current else ""
    return f"{name}/unknown {label(best)} amd64{state}\n" if best else ""


def choose_versions(call: Call, words: list[str], reinstalls: bool) -> dict[str, Version | None]:
    """Return the versions to install for words such as kubeadm=1.37.0-*. Raises AptError."""
    chosen: dict[str, Version | None] = {}
    for name, _, pattern in (word[:80].partition("=") for word in words):
        if name in (*PREINSTALLED, RUNTIME):
            call.print(f"{name} is already the newest version.\n")
            continue
        if name not in PACKAGES:
            raise AptError(f"[simulated] Only these can be installed: {', '.join(PACKAGES)}, {RUNTIME}")
        current = installed(call.files, name)
        versions = list(filter(None, (current, *read_available_versions(call.files))))
        if not versions:
            raise AptError(f"Unable to locate package {name}")
        best = max(
            (version for version in versions if fnmatchcase(label(version), pattern or "*")), default=None
        )
        if best is None:
            raise AptError(f"Version '{pattern}' for '{name}' was not found")
        if best == current and not reinstalls:
            call.print(f"{name} is already the newest version ({label(best)}).\n")
        else:
            chosen[name] = best
    return chosen


def change(call: Call, wanted: dict[str, Version | None], options: dict[str, str]) -> None:
    """Install packages, and remove those without a version. A kubelet that runs is not restarted."""
    files, systemd = call.files, host_of(call).machine.component("systemd", Systemd)
    before = {name: installed(files, name) for name in wanted}
    if "y" in options:
        if "allow-change-held-packages" not in options and any(
            name in read_held_packages(files) for name in wanted
        ):
            raise AptError("Held packages were changed and -y was used without --allow-change-held-packages.")
        is_downgrade = any(new and new < (before[name] or new) for name, new in wanted.items())
        if is_downgrade and "allow-downgrades" not in options:
            raise AptError("Packages were downgraded and -y was used without --allow-downgrades.")
    new, removed = list(before.values()).count(None), list(wanted.values()).count(None)
    call.print(
        f"{len(wanted) - new - removed} upgraded, {new} newly installed, "
        f"{removed} to remove and 0 not upgraded.\n"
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


def install_runtime(call: Call) -> Outcome:
    """Install containerd.io, whose configuration disables the CRI, and restart containerd."""
    write_tree(call.files, {RUNTIME_FOLDER: None, CONTAINERD_CONFIG: 'disabled_plugins = ["cri"]\n'})
    call.print(f"Setting up {RUNTIME} ...\nInstalling new version of config file {CONTAINERD_CONFIG} ...\n")
    service = host_of(call).machine.component("systemd", Systemd).load("containerd.service")
    return act(call, [service.stop, service.start] if service else [])


@PROGRAMS.register(
    "dpkg",
    "--print-architecture",
    lacks="-ABCDEGiLlOPRrSsV add-architecture audit compare-versions configure contents force get-selections "
    "info install list listfiles print purge remove search set-selections status unpack verify",
    dialect=Dialect("dpkg: error: unknown option {option}", status=2),
)
@PROGRAMS.register(
    "lsb_release",
    "-c|--codename -s|--short",
    lacks="-adhirv all description id release",
    dialect=GETOPT,
    status=2,
)
def print_system(call: Call) -> int:
    """dpkg --print-architecture, and lsb_release -cs"""
    if call.name == "dpkg":
        usage, keys, answer = "--print-architecture", {"print-architecture"}, "amd64"
    else:
        usage, keys, answer = "-cs", {"c", "s"}, CODENAME
    if call.options.keys() != keys:
        return call.print_error(f"[simulated] Only {usage} is possible.")
    call.print(f"{answer}\n")
    return 0


@PROGRAMS.register(
    "apt-mark", "-o|--option= -q|--quiet", lacks="-cfhsv config-file file simulate", dialect=programs.APT
)
def apt_mark(call: Call) -> int:
    """apt-mark"""
    verb, *names = call.operands or [""]
    marked = dict.fromkeys(read_held_packages(call.files), True)
    if verb == "showhold":
        call.print("".join(f"{name}\n" for name in marked))
        return 0
    if verb not in ("hold", "unhold"):
        return call.print_error(f"Invalid operation {verb}", FAILED)
    for name in names:
        if name not in (*PACKAGES, *PREINSTALLED, RUNTIME):
            return call.print_error(f"Unable to locate package {name}", FAILED)
        marked[name] = verb == "hold"
        call.print(f"{name} set on hold.\n" if marked[name] else f"Canceled hold on {name}.\n")
    write_tree(call.files, {HELD: "".join(f"{name}\n" for name in sorted(marked) if marked[name])})
    return 0


@PROGRAMS.register(
    "gpg",
    "--dearmor -o|--output= -q|--quiet --batch --no-tty --yes",
    lacks="-abcdeiKknrsuvz armor auto card change check clear decrypt default delete detach disable dry edit "
    "enarmor encrypt export fingerprint full generate group homedir import include interactive keyring "
    "keyserver list local log lsign no openpgp options print quick receive recipient recv refresh search "
    "send server show sign symmetric textmode tofu update verbose verify with",
    dialect=Dialect('invalid option "{option}"', no_value='missing argument for option "{option}"', status=2),
)
def gpg(call: Call) -> int:
    """gpg --dearmor"""
    options, names = call.options, call.operands
    if "dearmor" not in options:
        return call.print_error("[simulated] Only --dearmor is possible.", 2)
    text = "".join(text for _, text in call.inputs(names))
    key = next((key for key in (KEY, DOCKER_KEY) if ARMORED_KEY.format(key) in text), "")
    if not key:
        return call.print_error("no valid OpenPGP data found.", 2)
    if "o" in options:
        call.files.write(call.path(options["o"]), key)
    else:
        call.print(key)
    return 0
