"""What the programs of well-known images print when they are asked for their version.

Simplified: the version of a program is that in the tag of its image, or a recent one. Its help, and details
of its build, are not printed.
"""

import re

from ..shell.call import MARK

ETCD = "etcd Version: {}\nGo OS/Arch: linux/amd64"
VERSIONS = {  # program → the arguments that ask for its version, the answer, and a recent version
    **dict.fromkeys(
        ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"),
        ("--version", "Kubernetes v{}", "1.37.0"),
    ),
    "etcd": ("--version -version", ETCD, "3.6.5"),
    "coredns": ("--version -version", "CoreDNS-{}", "1.14.6"),
    "nginx": ("-v -V", "nginx version: nginx/{}", "1.29.1"),
    "httpd": ("-v -V", "Server version: Apache/{} (Unix)", "2.4.65"),
    "redis-server": ("--version -v", "Redis server v={}", "8.2.1"),
    "redis-cli": ("--version -v", "redis-cli {}", "8.2.1"),
    "memcached": ("--version -V", "memcached {}", "1.6.39"),
    "postgres": ("--version -V", "postgres (PostgreSQL) {}", "18.0"),
    "psql": ("--version -V", "psql (PostgreSQL) {}", "18.0"),
    "mysqld": ("--version -V", "/usr/sbin/mysqld  Ver {} for Linux on x86_64", "9.4.0"),
    "mysql": ("--version -V", "mysql  Ver {} for Linux on x86_64", "9.4.0"),
    "mongod": ("--version", "db version v{}", "8.0.13"),
    **dict.fromkeys(("python", "python3"), ("--version -V", "Python {}", "3.13.7")),
    "node": ("--version -v", "v{}", "24.8.0"),
    "go": ("version", "go version go{} linux/amd64", "1.25.1"),
}
INFO_ARGUMENTS = ("--version", "-version", "version", "--help", "-help", "-h", "help")


def asks_version_or_help(program: str, arguments: list[str] | tuple[str, ...]) -> bool:
    """Return whether a command line asks for the version or the help of its program."""
    flags = VERSIONS[program][0].split() if program in VERSIONS else ()
    if len(arguments) == 1 and arguments[0] in (*flags, *INFO_ARGUMENTS):
        return True
    return program.startswith(("kube-", "etcd")) and not {"--version", "--help"}.isdisjoint(arguments)


def describe(program: str, arguments: list[str], reference: str) -> tuple[str, int]:
    """Return the answer to such a command line, and the exit code. `reference`: the name of the image."""
    flags, answer, recent = VERSIONS.get(program, ("", "", ""))
    word = "--version" if "--version" in arguments else arguments[-1]
    if word not in flags.split():
        if word == "version" and answer.startswith("Kubernetes"):
            return f'Error: "{program}" does not take any arguments, got ["version"]', 1
        advice = f" To see its version: {program} {flags.split()[0]}" if flags else ""
        return f"{MARK} `{program} {word[:40]}` is not simulated.{advice}", 0
    name, _, tag = reference.rpartition("/")[2].partition(":")
    version = re.match(r"v?(\d{1,4}(?:\.\d{1,4}){0,2})", tag)
    is_own = name[:2] == program[:2] or (name, program) == ("postgres", "psql")
    if not (version and is_own) or recent.startswith(f"{version[1]}."):
        return answer.format(recent), 0
    return answer.format(version[1] + ".0" * (recent.count(".") - version[1].count("."))), 0
