"""What the stage costs a browser: at a sandbox's limit of pods while a busy cluster reports twenty times a
second and a node dies, and with 40 pods while nothing happens.

Contract: needs a Chromium (K8SARCH_CHROMIUM or one on PATH) and Playwright, which are the tests'; without
them there are no figures. The yardstick is a bare page of the same browser in the same run. No server and no
cluster take part: the page's WebSocket is a script, for what is measured is the page.
"""

import json
import random
import threading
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
from tests.bench.sandbox.server import Figure

PODS, WORKERS = 500, 8
USUAL_PODS, USUAL_WORKERS = 40, 6
SECONDS = 6
IDLE_SECONDS = 4  # after 8 s without a message the page would look for its server
FRAMES_A_SECOND = 20
ROWS_A_FRAME = 20
MESSAGES_A_FRAME = 12
FRAME_GOAL = "goal 0.9"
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
      const timer = setInterval(more, 1000 / %d);
    });
  }
  send() {}
  close() {}
};
"""

MEASURE = """
(seconds) => new Promise((resolve) => {
  const gaps = [];
  let last = performance.now(), moving = 0;
  const end = last + 1000 * seconds;
  const tick = (wall) => {
    gaps.push(wall - last);
    last = wall;
    const on = document.getAnimations().filter((each) => !(each instanceof CSSTransition)); // no cross-fades
    moving = Math.max(moving, new Set(on.map((each) => each.effect.target)).size);
    if (wall < end) requestAnimationFrame(tick);
    else resolve({ gaps: gaps.slice(1), moving });
  };
  requestAnimationFrame(tick);
})
"""


def page_figures() -> Iterator[Figure]:
    """Frames a second, the longest frame, main-thread time, what moves at once; nothing without a browser."""
    if not has_module("playwright") or not CHROMIUM.is_installed():
        return
    from playwright.sync_api import sync_playwright

    from tests.support.browsers import start_chromium

    folder = TemporaryDirectory()
    frontend.build(Path(folder.name, "static"))
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=folder.name))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        with sync_playwright() as playwright:
            browser = start_chromium(playwright)
            bare = measured(browser, server.server_port, "<!doctype html><title>bare</title><p>bare", None)
            full = measured(browser, server.server_port, stage_page(), story())
            usual = measured(
                browser, server.server_port, stage_page(USUAL_WORKERS), story(USUAL_PODS, USUAL_WORKERS)
            )
            idle = {is_paused: rested(browser, server.server_port, is_paused) for is_paused in (False, True)}
            browser.close()
    finally:
        server.shutdown()
        server.server_close()
        folder.cleanup()
    yield Figure(
        f"page: frames with {USUAL_WORKERS} workers and {USUAL_PODS} pods, a busy cluster, a node dies",
        usual["frames"],
        "frames a s",
        usual["frames"] / bare["frames"],
        "bare page",
        FRAME_GOAL,
    )
    yield Figure(
        f"page: frames with {PODS} pods, a busy cluster, a node dies",
        full["frames"],
        "frames a s",
        full["frames"] / bare["frames"],
        "bare page",
        FRAME_GOAL,
    )
    yield Figure(
        "page: its longest frame", full["longest"], "ms", full["longest"] / bare["longest"], "bare page"
    )
    yield Figure(
        "page: main thread",
        full["busy"],
        "ms a s",
        full["busy"] / max(bare["busy"], 0.1),
        "bare page",
        "under 500 ms a s",
    )
    for is_paused, busy in idle.items():
        yield Figure(
            f"page: main thread, {USUAL_PODS} pods, {'paused' if is_paused else 'nothing happens'}",
            busy,
            "ms a s",
            busy / full["busy"],
            "busy cluster",
            "goal 0.01" if is_paused else "",
        )
    yield Figure("page: moving at once, at most", full["moving"], "things", full["moving"], "one")


class QuietHandler(SimpleHTTPRequestHandler):
    """Serve files without logging."""

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing."""


def opened(browser: Any, port: int, html: str, script: dict | None) -> tuple[Any, Any]:
    """A page that has drawn its first projection, and a session that reads its CPU time."""
    page = browser.new_page(viewport={"width": 1440, "height": 900})
    if script is not None:
        page.add_init_script(SOCKET % (json.dumps(json.dumps(script)), FRAMES_A_SECOND))
    page.route("**/measured", lambda route: route.fulfill(body=html, content_type="text/html"))
    page.goto(f"http://127.0.0.1:{port}/measured")
    if script is not None:
        page.locator("[data-stage]:not(.loading) [data-see^='pods/']").first.wait_for()
    session = page.context.new_cdp_session(page)
    session.send("Performance.enable", {"timeDomain": "threadTicks"})  # CPU time: others share the machine
    return page, session


def rested(browser: Any, port: int, is_paused: bool) -> float:
    """Main-thread milliseconds a second of a usual cluster that sends nothing, once its first pictures are
    drawn."""
    script = story(USUAL_PODS, USUAL_WORKERS)
    script["projection"]["paused"] = is_paused
    page, session = opened(browser, port, stage_page(USUAL_WORKERS), {**script, "frames": []})
    page.wait_for_timeout(1000)
    before = busy_seconds(session)
    page.wait_for_timeout(1000 * IDLE_SECONDS)
    busy = busy_seconds(session) - before
    page.close()
    return 1000 * busy / IDLE_SECONDS


def measured(browser: Any, port: int, html: str, script: dict | None) -> dict[str, float]:
    """Frames a second, the longest frame (ms), main-thread milliseconds a second, and the most things
    moving."""
    page, session = opened(browser, port, html, script)
    before = busy_seconds(session)
    seen = page.evaluate(MEASURE, SECONDS)
    busy = busy_seconds(session) - before
    page.close()
    gaps = seen["gaps"]
    return {
        "frames": 1000 * len(gaps) / sum(gaps),
        "longest": max(gaps),
        "busy": 1000 * busy / SECONDS,
        "moving": seen["moving"],
    }


def busy_seconds(session: Any) -> float:
    """How long the page's main thread has worked so far."""
    metrics = session.send("Performance.getMetrics")["metrics"]
    return next(each["value"] for each in metrics if each["name"] == "TaskDuration")


def stage_page(workers: int = WORKERS) -> str:
    """The sandbox page's own stage and sheets, with no site round it."""
    sheets = '<link rel="stylesheet" href="/static/css/stage_page.css">'
    plain = {
        **settings.STORAGES,
        "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"},
    }
    with override_settings(STORAGES=plain):  # names without hashes
        stage = stage_html(workers)
    return (
        f'<!doctype html><html lang="en"><meta charset="utf-8"><title>stage</title>{sheets}'
        f'<body class="framed"><main id="main" class="frame" data-frame="workbench">{stage}</main>'
        '<script type="module" src="/static/js/sandbox/main.js"></script>'
    )


def stage_html(workers: int) -> str:
    """What the site's template makes of a stage of so many workers."""
    return render_to_string(
        "sandbox/_stage.html", {"variant": "full", "socket": "/nowhere/", "workers": workers}
    )


def story(pods_count: int = PODS, workers: int = WORKERS) -> dict[str, Any]:
    """A projection of so many pods, and frames in which pods come and go, leases are renewed and worker-2
    dies."""
    rng = random.Random(7)
    tables = projection_tables(pods_count, workers)
    pods = sorted(tables["pods"])
    frames, at, number = [], 60_000_000, 1000
    for frame in range(SECONDS * FRAMES_A_SECOND):
        at += 1_000_000 // FRAMES_A_SECOND
        rows: list[list[Any]] = [
            ["pods", rng.choice(pods), {"ready": rng.random() < 0.9, "word": "Running"}]
            for _ in range(ROWS_A_FRAME)
        ]
        rows.append(["nodes", f"worker-{frame % workers + 1}", {"renewed": at}])
        if frame == 2 * FRAMES_A_SECOND:
            rows.append(["machines", "worker-2", {"power": False, "since": at, "change": number}])
            rows += [
                ["pods", key, {"stopped": True}] for key in pods if tables["pods"][key]["node"] == "worker-2"
            ]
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
                f"worker-{rng.randrange(workers) + 1}/kubelet",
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
    return {"projection": projection, "frames": frames}


def projection_tables(pods_count: int, workers_count: int) -> dict[str, dict[str, Any]]:
    """Three control-plane machines, and so many workers and pods of five applications."""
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
    return {
        "machines": machines,
        "components": components,
        "nodes": nodes,
        "pods": pods,
        "services": {},
        "bands": {},
    }
