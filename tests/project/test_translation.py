"""The interface stays translatable: `makemessages` finds its sentences, and pages and sockets follow the
browser's language once `LANGUAGES` has more than English."""

import re

import pytest
from django.test import Client

from k8sarch.site.socket_language import language_of
from tests.support.markup import compact
from tests.support.servers import ROOT

CATALOGUE = '<script src="/catalogue/"></script>'
NO_LITERAL = re.compile(r"""(?<![\w.$])(?<!function )t\(\s*+(?!['"])[^\n]*""")


def test_modules_call_t_with_a_literal():
    """xgettext finds no other sentences."""
    broken = [
        f"{path.relative_to(ROOT)}: {match[0]}"
        for path in sorted((ROOT / "static" / "js").rglob("*.js"))
        for match in NO_LITERAL.finditer(path.read_text(encoding="utf-8"))
    ]

    assert broken == []


@pytest.mark.django_db
def test_translated_page_loads_the_javascript_catalogue(german):
    in_english = Client(headers={"accept-language": "fr,en"}).get("/").content.decode()
    in_german = Client(headers={"accept-language": "de-AT,de;q=0.9,en;q=0.5"}).get("/").content.decode()

    assert '<html lang="en" dir="ltr">' in compact(in_english) and CATALOGUE not in in_english
    assert '<html lang="de" dir="ltr">' in compact(in_german) and CATALOGUE in in_german
    assert b"django.gettext" in Client(headers={"accept-language": "de"}).get("/catalogue/").content


@pytest.mark.parametrize(
    "header, language", [(b"de-CH,de;q=0.9", "de"), (b"fr,en", "en"), (b"\xff;q=x,,;", "en"), (b"", "en")]
)
def test_socket_uses_the_browsers_language(header, language, german):
    assert language_of({"headers": [(b"accept-language", header)]}) == language
