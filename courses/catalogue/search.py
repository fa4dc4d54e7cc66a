"""Answer a question in plain words: first a short answer, then a few places that say more.

A text need not have all words of a query, but it must have enough of them. Rare words count more.
"""

from collections import defaultdict
from dataclasses import dataclass, replace
from difflib import get_close_matches
from functools import lru_cache
from math import log

from courses import catalogue
from courses.catalogue.document import T
from courses.catalogue.passages import Answer, Page, Passage, link_to_answer, list_answers, list_passages
from courses.catalogue.text_index import TextIndex, split_into_words

LETTERS_MAX = 200  # of a query
WORDS_MAX = 16  # of a query
PLACES_MAX = 5
ANSWERING_PLACES_MAX = 4  # those that are listed because one of their questions fits
ANSWER_COVERAGE_MIN = 0.45
RELATED_COVERAGE_MIN = 0.25  # of an answer that is only listed as a place
PASSAGE_COVERAGE_MIN = 0.6
SCORE_MIN = 0.4  # of an answer or a passage, as a share of the best one's
SUPPORT_FACTOR = 0.4  # for how well the lesson of an answer fits, and for how like the answer a passage is
EXACT_FACTOR = 2  # for a question that has just the words of the query
WEIGHT_MAX = 3.5  # of a word, so that one unusual word does not outweigh the rest of a query
UNANSWERED_WEIGHT = 2.5  # of a word that no answer has
IMPLIED_WORD, IMPLIED_WEIGHT = "kubernetes", 0.3  # it says little in a query that has other words

Weights = dict[str, float]  # of the words of a query


@dataclass(slots=True)
class Hit:
    """How well a text fits a query. `coverage` is the share of the query's words that it has, by weight."""

    bm25: float = 0
    coverage: float = 0

    @property
    def score(self) -> float:
        return self.bm25 * self.coverage


@dataclass(frozen=True, slots=True)
class Match:
    """An answer that fits a query, with one of its questions."""

    question: str
    answer: Answer
    coverage: float


@dataclass(frozen=True, slots=True)
class Found:
    """`match` has the short answer, if there is one. `unknown` has the words that no text has."""

    match: Match | None
    places: tuple[Passage, ...]
    unknown: tuple[str, ...]


def find(text: str) -> Found:
    """Search the current catalogue. `text` can be anything."""
    return _build_search(catalogue.current()).find(text[:LETTERS_MAX])


class Search:
    """The indexes of one catalogue."""

    def __init__(self, content: catalogue.Catalogue) -> None:
        self._synonyms = content.synonyms
        self._answers = list(list_answers(content))
        self._questions = [
            (index, each) for index, answer in enumerate(self._answers) for each in answer.questions
        ]
        self._passages = list(list_passages(content))
        question_words = [self._split(question) for _index, question in self._questions]
        self._vocabulary = {word for words in question_words for word in words}
        self._question_index = TextIndex(question_words)
        self._answer_index = TextIndex(self._split(*each.questions, each.text) for each in self._answers)
        self._passage_index = TextIndex(
            self._split(each.page.title, each.heading, each.text) for each in self._passages
        )

    def find(self, text: str) -> Found:
        words = [self._correct(word) for word in self._split(text)[:WORDS_MAX]]
        weights = {word: self._weigh(word) for word in words}
        unknown = tuple(word for word in weights if not self._count(word))
        matches = self._rank_answers(weights)
        given = matches[0] if matches and matches[0].coverage > ANSWER_COVERAGE_MIN else None
        return Found(given, self._choose_places(weights, matches, given), unknown)

    def _split(self, *texts: str) -> list[str]:
        return split_into_words(" ".join(texts), self._synonyms)

    def _count(self, word: str) -> int:
        """Count the texts that have the word."""
        return len(self._passage_index.score(word)) + len(self._answer_index.score(word))

    def _correct(self, word: str) -> str:
        """Correct a typing error."""
        if self._count(word):
            return word
        candidates = [each for each in self._vocabulary if each[0] == word[0]]
        return next(iter(get_close_matches(word, candidates, n=1, cutoff=0.82)), word)

    def _weigh(self, word: str) -> float:
        if word == IMPLIED_WORD:
            return IMPLIED_WEIGHT
        count = len(self._answer_index.score(word))
        return min(log(1 + len(self._answers) / count), WEIGHT_MAX) if count else UNANSWERED_WEIGHT

    def _rank_answers(self, weights: Weights) -> list[Match]:
        """Return the answers that fit, the best first, each with its closest question."""
        answer_hits = _find_hits(self._answer_index, weights)
        page_scores = self._score_pages(weights)
        scores: dict[Match, float] = {}
        for position, hit in sorted(_find_hits(self._question_index, weights).items()):
            index, question = self._questions[position]
            answer, whole = self._answers[index], answer_hits[index]
            is_exact = set(self._split(question)) ^ weights.keys() <= {IMPLIED_WORD}
            if is_exact or (whole.coverage > RELATED_COVERAGE_MIN and not answer.is_definition):
                factor = EXACT_FACTOR if is_exact else 1
                support = SUPPORT_FACTOR * page_scores[answer.page]
                scores[Match(question, answer, whole.coverage)] = factor * hit.score + whole.score + support
        matches: dict[Answer, Match] = {}
        for match in _select_best(scores):
            matches.setdefault(match.answer, match)
        return list(matches.values())

    def _score_pages(self, weights: Weights) -> dict[Page | None, float]:
        """Give each page the score of its best passage."""
        scores: dict[Page | None, float] = defaultdict(float)
        for index, hit in _find_hits(self._passage_index, weights).items():
            page = self._passages[index].page
            scores[page] = max(scores[page], hit.score)
        return scores

    def _choose_places(
        self, weights: Weights, matches: list[Match], given: Match | None
    ) -> tuple[Passage, ...]:
        """Return the steps that explain the best answers, and then the best passages of other pages."""
        places = []
        for match in matches[:ANSWERING_PLACES_MAX]:
            question, answer = match.question, match.answer
            if match is given and answer.page:
                places.append(replace(self._find_step(answer.page, match), text=answer.page.about))
            elif match is given or answer.is_definition:
                continue
            elif answer.page:
                places.append(
                    replace(self._find_step(answer.page, match), heading=question, text=answer.text)
                )
            else:
                places.append(Passage(link_to_answer(question), answer.text))
        for passage in self._rank_passages(weights, given.answer.text if given else ""):
            if all(place.page != passage.page for place in places):
                places.append(passage)
        return tuple(places[:PLACES_MAX])

    def _rank_passages(self, weights: Weights, answer_text: str) -> list[Passage]:
        """Return the passages that fit, the best first. Those that are like the answer count more."""
        likeness = self._measure_likeness(answer_text)
        scores = {
            index: (hit.score + SUPPORT_FACTOR * likeness.get(index, 0)) * self._passages[index].page.weight
            for index, hit in _find_hits(self._passage_index, weights).items()
            if hit.coverage > PASSAGE_COVERAGE_MIN
        }
        return [self._passages[index] for index in _select_best(scores)]

    def _find_step(self, page: Page, match: Match) -> Passage:
        """Return the passage of a page that is most like a question and its answer."""
        likeness = self._measure_likeness(f"{match.question} {match.answer.text}")
        indexes = (index for index, passage in enumerate(self._passages) if passage.page == page)
        return self._passages[max(indexes, key=lambda index: likeness.get(index, 0))]

    def _measure_likeness(self, text: str) -> dict[int, float]:
        """Score each passage by the words that it shares with the text."""
        return self._passage_index.score(*dict.fromkeys(self._split(text)))


@lru_cache(maxsize=1)
def _build_search(content: catalogue.Catalogue) -> Search:
    return Search(content)


def _find_hits(index: TextIndex, weights: Weights) -> dict[int, Hit]:
    """Return the texts that have any word of a query, by position."""
    hits: dict[int, Hit] = defaultdict(Hit)
    total = sum(weights.values())
    for word, weight in weights.items():
        for position, bm25 in index.score(word).items():
            hits[position].bm25 += bm25 * min(weight, 1)
            hits[position].coverage += weight / total
    return hits


def _select_best(scores: dict[T, float]) -> list[T]:
    """Return the keys whose scores are close to the highest, the best first."""
    lowest = SCORE_MIN * max(scores.values(), default=0)
    return sorted((key for key in scores if scores[key] >= lowest), key=lambda key: -scores[key])
