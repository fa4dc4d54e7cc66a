"""What the programs of well-known images make of their arguments and files."""

import pytest

from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.runtime.container_config import ContainerConfig, Mount
from k8sarch.cluster.shell.user import User
from tests.cluster.runtime.worlds import printed, run_command

PASSWORDS = (("MYSQL_ROOT_PASSWORD", "secret"), ("POSTGRES_PASSWORD", "secret"))
CACHE, RUN = Mount("/var/cache/nginx", "pod cache"), Mount("/var/run", "pod run")
MEBIBYTE = 2**20
RUNS = None


def site(text: str, folder: str = "/etc/nginx/conf.d") -> dict:
    return {"mounts": (Mount(folder, "pod u1/site", (("default.conf", text),), is_read_only=True),)}


@pytest.mark.parametrize(
    ("image", "config", "exit_code", "words"),
    [
        ("mysql:8", {}, 1, "You need to specify one of the following"),
        ("mysql:8", {"env": PASSWORDS}, RUNS, "ready for connections"),
        ("mysql:8", {"env": PASSWORDS, "memory_limit": 64 * MEBIBYTE}, 137, "OOMKilled"),
        ("postgres", {"args": ("postgres", "-N", "9")}, 1, "superuser password is not specified"),
        ("postgres", {"env": PASSWORDS, "args": ("-N", "9")}, RUNS, "most have no effect: -N 9"),
        ("haproxy", site("", "/usr/local/etc/haproxy"), RUNS, "no effect: /usr/local/etc/haproxy"),
        ("busybox", {"memory_limit": 128}, 128, "memory limit too low?"),
        ("nginx", {"user": User(1000)}, 1, "(13: Permission denied)"),
        ("nginx", {"has_fixed_root": True}, 1, 'client_temp" failed (30: Read-only file system)'),
        ("nginx", {"has_fixed_root": True, "mounts": (CACHE,)}, 1, 'open() "/run/nginx.pid" failed'),
        ("nginx", {"has_fixed_root": True, "mounts": (CACHE, RUN)}, RUNS, "start worker processes"),
        ("nginxinc/nginx-unprivileged", {"user": User(101)}, RUNS, "start worker processes"),
        ("nginx", site("", "/etc/nginx"), 1, 'open() "/etc/nginx/nginx.conf" failed'),
        ("nginx", site("server {\nlisten 80\n}"), 1, 'unexpected "}" in /etc/nginx/conf.d/default.conf:3'),
        ("nginx", site("server { lisen 80; }"), 1, 'unknown directive "lisen"'),
        ("nginx", site("events {}"), 1, '"events" directive is not allowed here'),
        ("nginx", site("server { location / { proxy_pass http://api; } }"), 1, 'not found in upstream "api"'),
        ("nginx", site("map $a $b { x 1; } server { location / { proxy_pass $b; } }"), RUNS, "start worker"),
        ("nginx", {"args": ("serve",)}, 127, "exec: serve: not found"),
        ("nginx", {"command": ("nginx",)}, 0, ""),
        ("nginx", {"args": ("nginx", "-g", "daemon off;")}, RUNS, "start worker processes"),
        ("nginx", {"args": ("nginx", "-t"), **site("server {")}, 1, "test failed"),
        ("nginx:1.27-alpine", {"command": ("bash",)}, 128, "executable file not found"),
        ("nginx:1.27.3", {"args": ("nginx", "-v")}, 0, "nginx version: nginx/1.27.3"),
        ("redis:7.2.4", {"args": ("--version",)}, 0, "Redis server v=7.2.4"),
        (
            "registry.k8s.io/kube-proxy:v1.36.2",
            {"args": ("kube-proxy", "--version")},
            0,
            "Kubernetes v1.36.2",
        ),
        ("registry.k8s.io/kube-proxy:v1.36.2", {"command": ("sh",)}, 128, "executable file not found"),
        ("coredns/coredns:1.11.1", {"command": ("/coredns", "-version")}, 0, "CoreDNS-1.11.1"),
        ("caddy", {"command": ("caddy", "--help")}, 0, "[simulated]"),
        ("node", {"args": ("node", "app.js")}, 1, "Cannot find module '/app.js'"),
        ("python", {"args": ("python", "-m", "flask")}, RUNS, "[simulated] python does not run here"),
        ("ruby", {}, 0, ""),
        ("amazonlinux", {}, 0, ""),
    ],
)
def test_a_container_starts_or_says_why_not(image, config, exit_code, words):
    config = dict(config)
    _, containers, process = run_command(*config.pop("command", ()), image=image, until=20, **config)

    assert (process.exit_code if process.state == "exited" else RUNS) == exit_code
    assert words in printed(containers) + process.reason + process.message


@pytest.mark.parametrize(("config", "state"), [({}, "exited"), (site("server { listen 81; }"), "running")])
def test_two_containers_of_a_pod_cannot_have_one_port(config, state):
    world, containers, _ = run_command(image="nginx", until=1)
    second = containers.run("u1", "second", "nginx", 0, ContainerConfig(**config))
    world.run(seconds(2))

    assert second.state == state


def test_nginx_responds_as_configured_or_says_that_it_cannot():
    text = """server { listen 81; root /etc;
        location /ping { return 200 'pong\\n'; }
        location /api { proxy_pass http://localhost:9000; } }"""
    _, containers, _ = run_command(image="nginx", until=1, **site(text))

    def get(url: str) -> str:
        output = containers.exec("u1", "main", ("curl", url))
        return output.stdout + output.stderr

    assert (get("localhost:81/ping"), get("localhost:81/hostname")) == ("pong\n", "box\n")
    assert get("localhost:81/api").startswith("[simulated] nginx: proxy_pass is not simulated")
    assert "Failed to connect" in get("localhost:80")
