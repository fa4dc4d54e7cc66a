"""What `/livez`, `/readyz` and `/healthz` of a component say.

Source: apiserver `pkg/server/healthz/healthz.go`.

Simplified: an API server lists six of its health checks. A real one also has one for each task of its start,
and a leading controller manager has one for each controller.
"""

from urllib.parse import parse_qs

from ..kernel.component import Component

HEALTH_PATHS = ("/healthz", "/livez", "/readyz")
QUERY_MAX = 1_000  # characters


def is_health_path(path: str) -> bool:
    """Whether a path is a health endpoint, or one check of it such as /readyz/etcd."""
    return f"{path}/".startswith(tuple(f"{endpoint}/" for endpoint in HEALTH_PATHS))


def answer_health(component: Component, target: str) -> tuple[int, str]:
    """Return the status and the text with which a component answers a path and its query."""
    path, _, query = target.partition("?")
    name, _, single = path.removeprefix("/").partition("/")
    checks = component.health_checks.get(f"/{name}")
    if checks is None or (single and single not in checks):
        return 404, "404 page not found\n"
    options = parse_qs(query[:QUERY_MAX], keep_blank_values=True)
    excluded = options.get("exclude", [])
    checks = (single,) if single else checks
    failed = [check for check in checks if check in component.failed_checks() and check not in excluded]
    if not failed and (single or "verbose" not in options):
        return 200, "ok"
    lines = "".join(
        f"[-]{check} failed: reason withheld\n"
        if check in failed
        else f"[+]{check} {'excluded: ' if check in excluded else ''}ok\n"
        for check in checks
    )
    if failed:
        return 503 if component.name == "etcd" else 500, f"{lines}{name} check failed\n"
    return 200, f"{lines}{name} check passed\n"
