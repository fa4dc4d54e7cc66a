"""The Chromium of the browser tests and benchmarks."""

import os
import shutil

from playwright.sync_api import Browser, Playwright

# The headless shell takes about a third less computing than a Chromium that can have windows.
ON_PATH = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")

OPTIONS = (
    "--font-render-hinting=none",  # letters as wide as in a browser with windows
    # it asks only the site that is tested
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-default-apps",
    "--disable-domain-reliability",
    "--disable-sync",
    "--no-first-run",
)


def start_chromium(playwright: Playwright) -> Browser | None:
    """Start the Chromium that K8SARCH_CHROMIUM names, one on PATH, or Playwright's own. Returns None if there
    is none."""
    named = os.environ.get("K8SARCH_CHROMIUM") or next(filter(None, map(shutil.which, ON_PATH)), None)
    path = named or playwright.chromium.executable_path
    if not os.path.exists(path):
        return None
    is_root = hasattr(os, "geteuid") and os.geteuid() == 0
    return playwright.chromium.launch(
        executable_path=path, args=[*OPTIONS, *(["--no-sandbox"] if is_root else [])]
    )
