"""The template tag `lucide`, with a cache. The library's own tag copies and serializes XML at each use."""

from functools import lru_cache

from django import template
from lucide.templatetags.lucide import lucide as render_icon

register = template.Library()
_cached_icon = lru_cache(maxsize=512)(render_icon)


@register.simple_tag
def lucide(name: str, *, size: int | None = 24, **attributes: object) -> str:
    # str() translates a lazy text, so each language gets its own entry.
    return _cached_icon(name, size=size, **{key: str(value) for key, value in attributes.items()})
