"""Write rows as CSV or XLSX, safe to open in a spreadsheet.

Cells contain text that learners typed. So no text may start like a formula, even if the program splits the
line at another separator, and texts such as 007, 3/4 and 1E5 must not turn into numbers or dates. Only texts
are changed.
"""

import csv
import re
import unicodedata
from collections.abc import Iterable, Sequence
from datetime import datetime
from io import BytesIO, StringIO

from django.utils import timezone

Value = str | int | float | bool | datetime | None
FORMULA = "=+-@\t\r\n|%＝＋－＠﹢﹣−"
"""Characters that start a formula, also in full width, or a command in old programs."""

AFTER_SEPARATOR = re.compile(rf'([;,\t\r\n|]\s*(?:"\s*)?)(?=[{re.escape(FORMULA)}])')
NUMBER_OR_DATE = re.compile(r"[\s.,:/-]*\d[\d\s.,:/-]*(e\d+)?|true|false", re.IGNORECASE)
BREAKS = "\t\r\n"
BLANKS = " \u00a0\u3000"
INVISIBLE = {"Cc", "Cf", "Zl", "Zp"}
NOT_IN_XML = "\ufffe\uffff"
CELL_CHARACTERS_MAX = 32_000
"""A cell of a spreadsheet holds 32,767 characters."""

COLUMN_WIDTH_MAX = 60
BYTE_ORDER_MARK = "\ufeff"


class Identifier(str):
    """A text such as a student number. Other systems match rows by it, so digits get no apostrophe."""

    __slots__ = ()


def escape_cell(value: Value) -> Value:
    """A value that is safe in a cell: a text that looks like a formula gets a leading apostrophe."""
    return _escape_text(value) if isinstance(value, str) else value


def _escape_text(text: str) -> str:
    safe = text[:CELL_CHARACTERS_MAX]
    if not safe.isprintable():  # rare, and checking each character is slow
        safe = "".join(character for character in safe if character in BREAKS or not _is_invisible(character))
    is_dangerous = safe.lstrip(BLANKS)[:1] in set(FORMULA)
    safe = AFTER_SEPARATOR.sub(r"\1'", safe).translate(dict.fromkeys(map(ord, BREAKS), " "))
    return f"'{safe}" if is_dangerous else safe


def _is_invisible(symbol: str) -> bool:
    """Whether a character is invisible, so that a formula could hide behind it, or not allowed in XML."""
    return unicodedata.category(symbol) in INVISIBLE or symbol in NOT_IN_XML


def csv_of(headings: Sequence[str], rows: Iterable[Sequence[Value]]) -> bytes:
    """UTF-8 with a byte order mark, which spreadsheets need, and with every text in quotes."""
    return BYTE_ORDER_MARK.encode() + encode_csv_rows([headings, *rows])


def encode_csv_rows(rows: Iterable[Sequence[Value]]) -> bytes:
    """More lines for a file that `csv_of` has begun."""
    file = StringIO(newline="")
    writer = csv.writer(file, quoting=csv.QUOTE_NONNUMERIC, lineterminator="\r\n")
    for row in rows:
        writer.writerow([_csv_value(_protect_number(value)) for value in row])
    return file.getvalue().encode()


def _protect_number(value: Value) -> Value:
    """Escape a value, and prefix a text that a CSV reader would take for a number or a date."""
    safe = escape_cell(value)
    is_at_risk = (
        isinstance(safe, str) and not isinstance(value, Identifier) and NUMBER_OR_DATE.fullmatch(safe)
    )
    return f"'{safe}" if is_at_risk else safe


def _csv_value(value: Value) -> Value:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, datetime):
        return timezone.localtime(value).strftime("%Y-%m-%d %H:%M")
    return "" if value is None else value


def xlsx_of(sheets: Iterable[tuple[str, Sequence[str], Sequence[Sequence[Value]]]]) -> bytes:
    """A workbook of (title, headings, rows). Every text cell is typed as text."""
    # Imported here, because openpyxl adds a tenth of a second to each start.
    from openpyxl import Workbook
    from openpyxl.utils import get_column_letter

    book = Workbook(write_only=True)
    for title, headings, rows in sheets:
        sheet = book.create_sheet(title)
        sheet.freeze_panes = "B2"
        for number, width in enumerate(_widths(headings, rows), start=1):
            sheet.column_dimensions[get_column_letter(number)].width = width
        sheet.append([_cell(sheet, heading, is_heading=True) for heading in headings])
        for row in rows:
            sheet.append(
                [_cell(sheet, value) if isinstance(value, str | datetime) else value for value in row]
            )
    file = BytesIO()
    book.save(file)
    return file.getvalue()


def _cell(sheet: object, value: Value, *, is_heading: bool = False) -> object:
    from openpyxl.cell import WriteOnlyCell
    from openpyxl.styles import Alignment, Font

    if isinstance(value, datetime):  # a workbook has no time zones
        cell = WriteOnlyCell(sheet, timezone.localtime(value).replace(tzinfo=None))
        cell.number_format = "yyyy-mm-dd hh:mm"
    else:
        cell = WriteOnlyCell(sheet, escape_cell(value))
        if isinstance(value, str):
            cell.data_type = "s"
    cell.alignment = Alignment(
        vertical="top", wrap_text=isinstance(value, str) and len(value) > COLUMN_WIDTH_MAX
    )
    if is_heading:
        cell.font = Font(bold=True)
    return cell


def _widths(headings: Sequence[str], rows: Sequence[Sequence[Value]]) -> Iterable[float]:
    for number, heading in enumerate(headings):
        longest = max([len(heading), *(len(str(_csv_value(row[number]))) for row in rows)])
        yield min(longest + 2, COLUMN_WIDTH_MAX)
