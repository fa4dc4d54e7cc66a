"""What the Markdown of a lesson becomes, beyond CommonMark."""

import re

import pytest
from django.utils import translation

from courses.catalogue import prose
from courses.catalogue.document import Mistake
from courses.templatetags.lessons import CACHED_LINE_MAX, line


def test_number_and_unit_are_joined_except_in_code():
    html = prose.inline("After 50 s, 2 sheep & 100 % of `3 s`")

    assert html == "After 50\xa0s, 2 sheep &amp; 100\xa0% of <code>3 s</code>"


def test_empty_header_of_a_table_is_an_ordinary_cell():
    html = prose.render(prose.MARKDOWN.parse("| | free |\n|---|---|\n| CPU | 3 |"))

    assert "<td></td>\n<th>free</th>" in html


def linked_components(text):
    tokens = prose.MARKDOWN.parse(text)
    prose.link_components(tokens)
    return re.findall(r'href="/components/([\w-]+)/".*?</svg>(.*?)</a>', prose.render(tokens))


def test_component_is_linked_once_in_a_section_and_never_in_headings_or_code():
    text = "`etcd` and the kubelets.\n\nThe kubelet.\n\n## The scheduler\n\nA kubelet, a Job controller."

    assert linked_components(text) == [
        ("kubelet", "kubelets"),
        ("kubelet", "kubelet"),
        ("controller-manager", "Job controller"),
    ]


def test_fourth_component_of_a_paragraph_waits_for_the_next_one():
    text = "etcd, scheduler, kubelet and the container runtime.\n\nThe runtime."

    assert [word for _, word in linked_components(text)] == ["etcd", "scheduler", "kubelet", "runtime"]


@pytest.mark.parametrize("read", [prose.inline, prose.check_inline])
def test_checking_a_line_refuses_what_rendering_refuses(read):
    for valid in ("http://example.org", "a@example.org", "&lt;ftp://a&gt;", "[a](/b)", "`<ftp://a>`"):
        read(valid)
    for invalid in ("[a](ftp://b)", "<ftp://b>", "<a@example.org>", "![a](/b)", "[a](shape:!)"):
        with pytest.raises(Mistake):
            read(invalid)


@pytest.mark.parametrize("padding", [0, CACHED_LINE_MAX])
def test_a_cached_line_is_marked_as_english_only_in_other_languages(padding):
    text = "`a` <b> **c** " + "d" * padding
    for language, wrapper in (("de", '<span lang="en">{}</span>'), ("en", "{}")):
        with translation.override(language):
            assert line(text) == wrapper.format(prose.inline(text))
