"""What the server of a well-known image checks when it starts, and what it ignores.

Source: the entrypoints of the images mysql, mariadb, postgres and nginx; the messages of each server.

Simplified: a server is a stand-in. Its log names the arguments and configuration files that it does not read.
Two containers of a pod compete for a port only if both ports are certain.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from ..kernel.binary import StartError
from ..shell.call import MARK
from . import nginx
from .container_states import RUNNING
from .coredns import load_corefile

if TYPE_CHECKING:
    from .surroundings import Surroundings

PASSWORD_SUFFIXES = ("ROOT_PASSWORD", "ALLOW_EMPTY_PASSWORD", "RANDOM_ROOT_PASSWORD")
PASSWORD_VARIABLES = {  # image → the variables of which it needs one
    "mysql": tuple(f"MYSQL_{choice}" for choice in PASSWORD_SUFFIXES),
    "mariadb": tuple(f"{brand}_{choice}" for brand in ("MARIADB", "MYSQL") for choice in PASSWORD_SUFFIXES),
    "postgres": ("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"),
}
PORT_IN_USE = {  # program → its error
    "nginx": "nginx: [emerg] bind() to 0.0.0.0:{} failed (98: Address already in use)",
    "httpd": "(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:{}",
    "redis-server": "# Could not create server TCP listening socket *:{}: bind: Address already in use",
    **dict.fromkeys(("whoami", "http-echo"), "listen tcp :{}: bind: address already in use"),
}
CONFIG_FOLDERS = ("/etc/", "/usr/local/etc/", "/usr/local/apache2/conf", "/docker-entrypoint-initdb.d")


def start_server(container: Surroundings, arguments: Sequence[str]) -> str:
    """Let the server of an image read its configuration. Returns what it logs about the rest. Raises
    StartError with what it prints before it exits."""
    image, process, config = container.image, container.process, container.process.config
    if not (image.is_known and image.program):
        return ""
    if image.program == "coredns":
        if error := load_corefile(process, container.files):
            raise StartError(error.removesuffix("\n"))
        return ""
    if not config.command:  # else the entrypoint does not run
        check_password(container)
    unread = [mount.path for mount in config.mounts if mount.files and mount.path != "/etc/hosts"]
    unread = [*arguments, *(path for path in unread if path.startswith(CONFIG_FOLDERS))]
    ports = () if unread else image.ports
    if image.name in nginx.IMAGES:
        is_default = not (unread or process.files or config.has_fixed_root or config.user.id)
        if not is_default:
            try:
                process.nginx = nginx.load_config(container, arguments)
            except nginx.ConfigError as error:
                raise StartError(f"nginx: [emerg] {str(error)[:500]}") from None
            ports = tuple(dict.fromkeys(process.nginx.ports))
        unread = []
    if image.program in PORT_IN_USE:
        for other in container.sandbox.processes.values():
            is_listening = other.is_serving if other is process else other.state == RUNNING
            taken = [port for port in ports if port and port in other.bound]
            if taken and is_listening:
                raise StartError(PORT_IN_USE[image.program].format(taken[0]))
        process.bound = ports
    if not unread or image.program == "http-echo":
        return ""
    ignored = " ".join(unread)[:300]
    return (
        f"{MARK} {image.program} is a stand-in. These are not checked, and most have no effect: {ignored}\n"
    )


def check_password(container: Surroundings) -> None:
    """Raise StartError if a database has none of the variables with which it sets its password."""
    needed, env = PASSWORD_VARIABLES.get(container.image.name), container.process.config.env
    if not needed or any(value and name.removesuffix("_FILE") in needed for name, value in env):
        return
    if container.image.name == "postgres":
        raise StartError(
            "Error: Database is uninitialized and superuser password is not specified.\n"
            "       You must specify POSTGRES_PASSWORD to a non-empty value for the\n"
            "       superuser."
        )
    names = "".join(f"\n    - {name}" for name in needed[:3])
    raise StartError(
        "[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n"
        f"    You need to specify one of the following as an environment variable:{names}"
    )
