"""What the stage costs a browser: the frame rate while a node dies, and the CPU for a healthy cluster.

Without Chromium and Playwright there are no figures. No server and no cluster take part, because only the
page is measured: its WebSocket is a script.
"""

import json
import random
import threading
import time
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.conf import settings
from django.template.loader import render_to_string
from django.test import override_settings

from k8sarch import frontend
from k8sarch.cli.environment import has_module
from k8sarch.cli.programs import CHROMIUM
from k8sarch.paths import ROOT
from tests.bench.sandbox.server import Figure

HEALTHY_PROJECTION = ROOT / "tests" / "browser" / "fixtures" / "healthy.json"
PODS, WORKERS = 40, 6
SECONDS = 6  # of each measurement
SETTLING_SECONDS = 2  # until a new page has loaded its fonts and ended its first animations
FRAMES_A_SECOND = 20
ROWS_A_FRAME = 20
MESSAGES_A_FRAME = 12
FIRST_HOP = "users>web"
SHAPES = {"web": 1, "api": 2, "db": 3, "cache": 4, "mail": 5}

# A socket that speaks for a cluster: the projection at once, then frames by the page's own clock.
SOCKET = """
const script = JSON.parse(%s);
window.WebSocket = class extends EventTarget {
  constructor() {
    super();
    const emit = (type, data) => {
      const event = new MessageEvent(type, { data });
      this['on' + type]?.(event);
      this.dispatchEvent(event);
    };
    setTimeout(() => {
      emit('open');
      const send = (data) => emit('message', JSON.stringify({ sent: performance.now(), ...data }));
      send(script.projection);
      let next = 0;
      const more = () => (next < script.frames.length ? send(script.frames[next++]) : clearInterval(timer));
      const timer = setInterval(more, script.interval);
    });
  }
  send() {}
  close() {}
};
"""

MEASURE_FRAME_RATE = """
(seconds) => new Promise((resolve) => {
  let start, frames = -1;
  const tick = (wall) => {
    start ??= wall;
    frames += 1;
    if (wall < start + 1000 * seconds) requestAnimationFrame(tick);
    else resolve((1000 * frames) / (wall - start));
  };
  requestAnimationFrame(tick);
})
"""


def page_figures() -> Iterator[Figure]:
    """The frame rate while a node dies, and the browser's CPU while a healthy cluster plays or is paused."""
    if not has_module("playwright") or not CHROMIUM.is_installed():
        return
    from playwright.sync_api import sync_playwright

    from tests.support.browsers import start_chromium

    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        frontend.build(Path(folder, "static"))
        with ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=folder)) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            browser = start_chromium(playwright)
            open_stage = partial(open_page, browser, server.server_port)
            bare = measure_frame_rate(browser.new_page(), SECONDS / 3)
            dying = measure_frame_rate(open_stage(build_dying_script()), SECONDS)
            playing = measure_cpu(browser, open_stage(build_healthy_script(is_paused=False)), SECONDS)
            paused = measure_cpu(browser, open_stage(build_healthy_script(is_paused=True)), SECONDS / 3)
            browser.close()
            server.shutdown()
    yield Figure(f"page: frame rate, {PODS} pods, a node dies", dying, "frames/s", dying / bare, "bare page")
    yield Figure("page: browser's CPU, a healthy cluster plays", 100 * playing, "%", playing, "one core")
    yield Figure("page: browser's CPU, paused", 100 * paused, "%", paused, "one core")


class QuietHandler(SimpleHTTPRequestHandler):
    """Serve files without logging."""

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing."""


def open_page(browser: Any, port: int, script: dict[str, Any]) -> Any:
    """Open a stage whose socket plays `script`, and wait for its first picture."""
    html = render_page()
    page = browser.new_page(viewport={"width": 1440, "height": 900})
    page.add_init_script(SOCKET % json.dumps(json.dumps(script)))
    page.route("**/measured", lambda route: route.fulfill(body=html, content_type="text/html"))
    page.goto(f"http://127.0.0.1:{port}/measured")
    page.locator("[data-stage]:not(.loading) [data-see^='pods/']").first.wait_for()
    return page


def measure_frame_rate(page: Any, seconds: float) -> float:
    """Return the frames per second of a page, and close it."""
    rate = page.evaluate(MEASURE_FRAME_RATE, seconds)
    page.close()
    return rate


def measure_cpu(browser: Any, page: Any, seconds: float) -> float:
    """Return the share of a core that all processes of the browser use, and close the page."""
    page.wait_for_timeout(1000 * SETTLING_SECONDS)
    before, start = read_cpu_seconds(browser), time.monotonic()
    page.wait_for_timeout(1000 * seconds)
    share = (read_cpu_seconds(browser) - before) / (time.monotonic() - start)
    page.close()
    return share


def read_cpu_seconds(browser: Any) -> float:
    processes = browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"]
    return sum(process["cpuTime"] for process in processes)


def render_page() -> str:
    """The stage of a sandbox with its style sheets, without the rest of the site."""
    sheets = '<link rel="stylesheet" href="/static/css/stage_page.css">'
    plain = {
        **settings.STORAGES,
        "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"},
    }
    with override_settings(STORAGES=plain):  # names without hashes
        stage = render_to_string(
            "sandbox/_stage.html", {"variant": "full", "socket": "/nowhere/", "workers": WORKERS}
        )
    return (
        f'<!doctype html><html lang="en"><meta charset="utf-8"><title>stage</title>{sheets}'
        f'<body class="framed"><main id="main" class="frame" data-frame="workbench">{stage}</main>'
        '<script type="module" src="/static/js/sandbox/main.js"></script>'
    )


def build_healthy_script(*, is_paused: bool) -> dict[str, Any]:
    """The recorded sample shop with its visitors. A server sends one frame a second for such a cluster."""
    recorded = json.loads(HEALTHY_PROJECTION.read_bytes())
    number = recorded["number"]
    frames = [
        {
            "kind": "frame",
            "after": number,
            "number": number,
            "at": recorded["at"] + second * 10**6,
            "rows": [],
        }
        for second in range(1, SETTLING_SECONDS + SECONDS + 1)
    ]
    projection = {**recorded, "kind": "projection", "speed": 1, "paused": is_paused, "rights": "drive"}
    return {"projection": projection, "frames": [] if is_paused else frames, "interval": 1000}


def build_dying_script() -> dict[str, Any]:
    """A busy cluster in which pods change, leases are renewed and worker-2 dies."""
    rng = random.Random(7)
    tables = build_tables(PODS, WORKERS)
    pods = sorted(tables["pods"])
    frames, at, number = [], 60_000_000, 1000
    for frame in range(SECONDS * FRAMES_A_SECOND):
        at += 1_000_000 // FRAMES_A_SECOND
        rows: list[list[Any]] = [
            ["pods", rng.choice(pods), {"ready": rng.random() < 0.9, "word": "Running"}]
            for _ in range(ROWS_A_FRAME)
        ]
        rows.append(["nodes", f"worker-{frame % WORKERS + 1}", {"renewed": at}])
        if frame == 2 * FRAMES_A_SECOND:
            rows.append(["machines", "worker-2", {"power": False, "since": at, "change": number}])
            rows += build_rows_of_lost_pods(tables, "worker-2", at)
        if frame == 4 * FRAMES_A_SECOND:
            rows.append(
                [
                    "nodes",
                    "worker-2",
                    {"ready": "Unknown", "since": at, "taints": ["node.kubernetes.io/unreachable:NoExecute"]},
                ]
            )
        messages = [
            [
                "request",
                f"worker-{rng.randrange(WORKERS) + 1}/kubelet",
                f"cp-{rng.randrange(3) + 1}/api-server",
                at,
                at + 4_000,
                "done",
                "patch pods",
            ]
            for _ in range(MESSAGES_A_FRAME)
        ]
        frames.append(
            {
                "kind": "frame",
                "after": number,
                "number": number + 10,
                "at": at,
                "rows": rows,
                "messages": messages,
            }
        )
        number += 10
    projection = {
        "kind": "projection",
        "tables": tables,
        "at": 60_000_000,
        "number": 1000,
        "speed": 1,
        "paused": False,
        "rights": "drive",
        "faults": [],
    }
    return {"projection": projection, "frames": frames, "interval": 1000 / FRAMES_A_SECOND}


def build_rows_of_lost_pods(tables: dict[str, dict[str, Any]], machine: str, at: int) -> list[list[Any]]:
    """The pods of a machine stop, and some visitors get an error."""
    lost = [key for key, pod in tables["pods"].items() if pod["node"] == machine]
    per_pod = {
        key: {**traffic, "failed": int(key in lost)}
        for key, traffic in tables["traffic"][FIRST_HOP]["per_pod"].items()
    }
    return [
        *(["pods", key, {"stopped": True}] for key in lost),
        *(["containers", f"{machine}/{key}", {"running": 0}] for key in lost),
        ["traffic", FIRST_HOP, {"per_pod": per_pod}],
        ["visitors", "2", {"start": at, "end": at, "served": 0, "failed": 3}],
    ]


def build_tables(pods_count: int, workers_count: int) -> dict[str, dict[str, Any]]:
    """Three control-plane machines, and so many workers and pods of five applications, with visitors."""
    machine = {"power": True, "cable": True, "slow": False, "since": 0, "change": 1}
    names = [f"cp-{number}" for number in range(1, 4)]
    workers = [f"worker-{number}" for number in range(1, workers_count + 1)]
    machines = {name: {**machine, "role": "control-plane", "zone": "a"} for name in names}
    machines |= {
        name: {**machine, "role": "worker", "zone": "abc"[index * 3 // workers_count]}
        for index, name in enumerate(workers)
    }
    control_plane_programs, worker_programs = (
        ("etcd", "api-server", "scheduler", "controller-manager"),
        ("kubelet", "runtime", "kube-proxy"),
    )
    process = {"running": True, "frozen": False, "leads": False, "term": None, "word": "", "change": 1}
    components = {
        f"{name}/{program}": {**process, "machine": name, "program": program, "leads": name == "cp-1"}
        for name in [*names, *workers]
        for program in (control_plane_programs if name in names else worker_programs)
    }
    nodes = {
        name: {
            "ready": "True",
            "since": 0,
            "taints": [],
            "unschedulable": False,
            "revision": 1,
            "renewed": 59_000_000,
        }
        for name in workers
    }
    apps = list(SHAPES)
    pods = {
        f"shop/{apps[index % len(apps)]}-{index:03}": {
            "app": apps[index % len(apps)],
            "shape": SHAPES[apps[index % len(apps)]],
            "hue": SHAPES[apps[index % len(apps)]],
            "version": "1.0",
            "born": index,
            "node": workers[index % workers_count],
            "phase": "Running",
            "ready": True,
            "word": "Running",
            "deleting": None,
            "created": 0,
            "bound": index,
            "replaces": None,
            "stopped": False,
            "change": 1,
        }
        for index in range(pods_count)
    }
    containers = {
        f"{pod['node']}/{key}": {
            **{field: pod[field] for field in ("node", "app", "version", "hue", "born")},
            "pod": key,
            "running": 1,
            "has_run": True,
        }
        for key, pod in pods.items()
    }
    workloads = {f"shop/{app}": {"kind": "Deployment", "desired": pods_count // len(apps)} for app in apps}
    per_pod = {key: {"rate": 1, "failed": 0} for key, pod in pods.items() if pod["app"] == "web"}
    return {
        "machines": machines,
        "components": components,
        "nodes": nodes,
        "pods": pods,
        "containers": containers,
        "workloads": workloads,
        "traffic": {FIRST_HOP: {"rate": len(per_pod), "per_pod": per_pod}},
        "visitors": {"1": {"start": 0, "end": 60_000_000, "served": 120, "failed": 0}},
        "services": {},
        "bands": {},
    }
