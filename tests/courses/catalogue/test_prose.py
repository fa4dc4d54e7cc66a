"""What the Markdown of a lesson becomes, beyond CommonMark."""

from courses.catalogue import prose


def test_number_and_unit_are_joined_except_in_code():
    html = prose.inline("After 50 s, 2 sheep & 100 % of `3 s`")

    assert html == "After 50\xa0s, 2 sheep &amp; 100\xa0% of <code>3 s</code>"


def test_empty_header_of_a_table_is_an_ordinary_cell():
    html = prose.render(prose.MARKDOWN.parse("| | free |\n|---|---|\n| CPU | 3 |"))

    assert "<td></td>\n<th>free</th>" in html
