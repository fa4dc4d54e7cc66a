"""Rank texts with SQLite's FTS5 in memory: BM25 and Porter's stemming. The site's database is not used."""

import re
import sqlite3
import threading
import weakref
from collections.abc import Iterable, Mapping

WORD = re.compile(r"[^\W_]+")
NEGATION = re.compile(r"\b(?:cannot|unable|never|(?:ca|wo|do|does|did|is|are)n['’]?t)\b")
STOP_WORDS = {
    "a", "about", "actually", "already", "also", "always", "am", "an", "and", "any", "anyone", "anything",
    "are", "as", "at", "be", "been", "being", "best", "between", "but", "by", "can", "care", "correctly",
    "could", "did", "do", "does", "easiest", "even", "ever", "exactly", "explain", "for", "from", "get",
    "gets", "getting", "go", "goes", "going", "good", "got", "had", "has", "have", "here", "how", "i", "if",
    "in", "is", "it", "its", "just", "know", "like", "lot", "lots", "m", "made", "me", "mean", "my",
    "now", "of", "ok", "okay", "on", "or", "our", "own", "please", "point", "possible", "properly",
    "purpose", "really", "s", "say", "says", "should", "simple", "simply", "so", "some", "someone",
    "something", "still", "such", "sure", "take", "takes", "tell", "than", "that", "the", "their", "them",
    "then", "there", "these", "they", "thing", "things", "this", "those", "though", "to", "too", "try",
    "trying", "understand", "us", "use", "used", "using", "very", "want", "was", "way", "we", "went", "were",
    "what", "whats", "when", "where", "whether", "which", "who", "why", "will", "with", "would", "you",
    "your",
}  # fmt: skip


def split_into_words(text: str, synonyms: Mapping[str, tuple[str, ...]]) -> list[str]:
    """Return the significant words in lower case, with synonyms replaced. They are alphanumeric."""
    remaining = WORD.findall(NEGATION.sub("not", text.lower()))[::-1]
    words: list[str] = []
    while remaining:
        word = remaining.pop()
        if remaining and f"{word} {remaining[-1]}".removesuffix("s") in synonyms:
            word = f"{word} {remaining.pop()}"
        for replacement in synonyms.get(word) or synonyms.get(word.removesuffix("s"), (word,)):
            words += WORD.findall(replacement)
    return [word for word in words if word not in STOP_WORDS]


class TextIndex:
    """Texts, each given as its words and known by its position. Several threads can use it."""

    def __init__(self, texts: Iterable[list[str]]) -> None:
        self._lock = threading.Lock()
        self._connection = sqlite3.connect(":memory:", check_same_thread=False)
        weakref.finalize(self, self._connection.close)
        with self._connection:
            self._connection.execute("CREATE VIRTUAL TABLE texts USING fts5(words, tokenize=porter)")
            rows = enumerate(" ".join(words) for words in texts)
            self._connection.executemany("INSERT INTO texts (rowid, words) VALUES (?, ?)", rows)

    def score(self, *words: str) -> dict[int, float]:
        """Return the score of each text that has any of these words, which must be alphanumeric."""
        statement = "SELECT rowid, -bm25(texts) FROM texts WHERE texts MATCH ?"
        expression = " OR ".join(f'"{word}"' for word in words) or '""'
        with self._lock:
            return dict(self._connection.execute(statement, [expression]))
