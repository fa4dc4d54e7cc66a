"""The URL patterns of the site, for the tests that visit every page."""

from django.urls import get_resolver
from playwright.sync_api import Page

from tests.support.access_world import url_patterns

# Such as "sandboxes/<uuid:sandbox_id>/". Django's own pages are left out.
PATTERNS = [route[1:] for _, route in url_patterns(get_resolver()) if not route.startswith("/admin/")]
PLAIN_PATTERNS = [pattern for pattern in PATTERNS if "<" not in pattern]


def is_page(page: Page, address: str) -> bool:
    """Whether a GET returns a whole HTML page, and not a redirect, a file or an htmx fragment."""
    seen = page.request.get(address, max_redirects=0)
    is_html = seen.status == 200 and seen.headers["content-type"].startswith("text/html")
    return is_html and "<!doctype html>" in seen.text()[:100].lower()
