"""Explain technical terms: their first use in a lesson becomes a button that opens an explanation."""

import re
from functools import cache
from pathlib import Path
from typing import Annotated

from django.utils.html import escape
from markdown_it.token import Token
from pydantic import ValidateAs

from courses.catalogue.document import Document, Model
from courses.catalogue.lesson import Word


def _to_words(sentences: dict[str, str]) -> tuple[Word, ...]:
    return tuple(Word(term, sentence) for term, sentence in sentences.items())


Words = Annotated[tuple[Word, ...], ValidateAs(dict[str, str], _to_words)]


class Glossary(Model):
    """`terms` are explained at their first use, `everyday` words at their first use in bold."""

    terms: Words
    everyday: Words


EMPTY_GLOSSARY = Glossary.model_construct(terms=(), everyday=())


def read(path: Path) -> Glossary:
    """Read the glossary in `path`. A missing file gives an empty one. Raises LessonError."""
    return Document.read(path).validate(Glossary) if path.exists() else EMPTY_GLOSSARY


def mark_terms(tokens: list[Token], glossary: Glossary) -> tuple[Word, ...]:
    """Mark the first use of each term outside headings, code and links. Changes `tokens` and returns the
    marked terms, sorted.
    """
    pairs = list(zip([None, *tokens], tokens, strict=False))
    inlines = [
        token
        for before, token in pairs
        if token.type == "inline" and (before is None or before.type != "heading_open")
    ]
    entries = [(word, False) for word in glossary.terms] + [(word, True) for word in glossary.everyday]
    longest_first = sorted(entries, key=lambda pair: -len(pair[0].term))
    text = " ".join(token.content for token in inlines)
    marked = {
        word
        for word, bold in longest_first
        if word.term[1:-1] in text and any(_mark_first(token, word, bold=bold) for token in inlines)
    }
    return tuple(sorted(marked, key=lambda word: word.term.lower()))


@cache
def _pattern(term: str) -> re.Pattern[str]:
    """Match the term also at the start of a sentence and in the plural."""
    first = f"[{term[0]}{term[0].upper()}]"
    rest = f"{re.escape(term[1:-1])}(?:y|ies)" if term.endswith("y") else f"{re.escape(term[1:])}(?:s|es)?"
    return re.compile(rf"(?<![\w-]){first}{rest}(?![\w-])")


def _mark_first(token: Token, word: Word, *, bold: bool) -> bool:
    """Turn the first use of `word` in `token` into a button. Returns whether there was one."""
    pattern = _pattern(word.term)
    link_depth = bold_depth = 0
    for index, child in enumerate(token.children or ()):
        link_depth += child.nesting if child.type.startswith("link_") else 0
        bold_depth += child.nesting if child.type.startswith("strong_") else 0
        if child.type != "text" or link_depth or (bold and not bold_depth):
            continue
        match = pattern.search(child.content)
        if match is None:
            continue
        assert token.children is not None, "this child is one of them"
        opening = f'<button type="button" class="gloss" popovertarget="{word.element_id}">'
        token.children[index : index + 1] = [
            Token("text", "", 0, content=child.content[: match.start()]),
            Token("html_inline", "", 0, content=f"{opening}{escape(match[0])}</button>"),
            Token("text", "", 0, content=child.content[match.end() :]),
        ]
        return True
    return False
