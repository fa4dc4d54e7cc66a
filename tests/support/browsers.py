"""The Chromium of the browser tests and benchmarks."""

from playwright.sync_api import Browser, Playwright

from k8sarch.cli.programs import find_chromium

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


def start_chromium(playwright: Playwright, *options: str) -> Browser:
    """Start the Chromium that K8SARCH_CHROMIUM names, one on the PATH, or Playwright's own."""
    return playwright.chromium.launch(executable_path=find_chromium(), args=(*OPTIONS, *options))
