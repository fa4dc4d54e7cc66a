"""Formats an answer as text for a terminal."""

from ..replies import EvidenceTable, Explanation
from .words import seconds_of

GLYPHS = {"you": "●", "asked": "◆", "object": "■", "clock": "◔", "machine": "◇", "gone": "✕"}
CELL_MAX = 60


def as_lines(answer: Explanation, evidence: bool = True) -> list[str]:
    """Return the lines of an answer of because.py. `evidence`: include the tables."""
    lines = [answer["title"]]
    lines += [f"  {sentence}" for sentence in (answer["subject"]["state"], answer["delay"]) if sentence]
    if answer["message"]:
        lines.append(f"  {answer['message']}")
    for table in answer["tables"]:
        lines += ["", *format_table(table, "  ")]
    for absence in answer["absent"]:
        lines.append(f"  {absence['process']}: {absence['so']}; believed: {absence['believed']}")
    for wait in answer["waits"]:
        lines.append(f"  {wait['owner']}, {wait['timer']}: ends at {seconds_of(wait['due'])}. {wait['then']}")
    if answer["links"]:
        lines.append("")
    for link in answer["links"]:
        lines.append(
            f"{seconds_of(link['at']):>10} {GLYPHS[link['glyph']]} {link['message']}  #{link['number']}"
        )
        if link["detail"]:
            lines.append(f"{'':13}{link['detail']}")
        lines += [f"{'':13}beside: {other['message']}, {seconds_of(other['at'])}" for other in link["beside"]]
        if evidence:
            for table in link["evidence"]:
                lines += format_table(table, " " * 15)
    if answer["missing"]:
        lines.append(f"  {answer['missing']}")
    return lines


def format_table(table: EvidenceTable, margin: str) -> list[str]:
    """Return a table as lines with aligned columns, below its title."""
    rows = [table["head"], *table["rows"]] if table["rows"] else []
    cells = [[truncate(cell) for cell in row] for row in rows]
    widths = [max(len(row[index]) for row in cells) for index in range(len(table["head"]))] if cells else []
    lines = [f"{margin}{table['title']}"]
    for index, row in enumerate(cells):
        mark = ">" if table["mark"] is not None and index == table["mark"] + 1 else " "
        line = "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip()
        lines.append(f"{margin}{mark} {line}")
    return lines + [f"{margin}  {note}" for note in table["notes"]]


def truncate(cell: str) -> str:
    """Shorten a long cell."""
    return cell if len(cell) <= CELL_MAX else cell[: CELL_MAX - 1] + "…"


def format_brief(answer: Explanation) -> list[str]:
    """Return the lines of an answer for a story: without change numbers and tables."""
    lines = [answer["message"]] if answer["message"] else []
    for link in answer["links"]:
        lines.append(f"{seconds_of(link['at'])} {link['message']}")
        lines += [f"beside: {seconds_of(other['at'])} {other['message']}" for other in link["beside"]]
    return [*lines, answer["missing"]] if answer["missing"] else lines
