"""Answers "why?": the question in words, the answer, the timers to wait for, and the chain of causes."""

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.facts import CommandGiven

from ..knowledge import HIDDEN_MESSAGE
from ..replies import RecordedExplanation
from .chain import chain, find_deciding_links
from .context import Answer, Context, UnknownReference
from .delays import explain_delay
from .records import Records
from .references import answer_question, find_subject
from .subjects import NOTHING, describe_subject
from .words import seconds_of


def because(cluster: Cluster, of: str, records: Records | None = None) -> RecordedExplanation:
    """Explain the state of `of` at this instant. `records` may have older changes than the journal."""
    context = Context(cluster, records)
    try:
        answer = answer_question(context, of)
        subject = describe_subject(context, *find_subject(of))
        delay = explain_delay(context, *find_subject(of))
    except UnknownReference as error:
        subject, delay = NOTHING, ""
        answer = Answer(f"Why {of[:80]}?", missing=str(error))
    links = chain(context.records, answer.number) if answer.number else []
    kept_from = context.records.kept_from()
    missing = None
    if not links:
        missing = answer.missing or explain_missing_chain(context, answer, kept_from)
    elif any(number in context.records.hidden for number in causes_of(context, links[-1]["number"])):
        missing = HIDDEN_MESSAGE
    elif is_truncated(context, links[-1]["number"]) and kept_from is not None:
        missing = f"What is behind this is no longer kept: the record begins at {seconds_of(kept_from)}."
    last = links[-1] if links else None
    forgotten = 0
    if last is not None:
        change = context.records.find(last["number"])
        if change is not None and not context.records.parents(change):
            forgotten = next(filter(context.records.is_forgotten, change.because), 0)
    elif context.records.is_forgotten(answer.number):
        forgotten = answer.number
    return {
        "kind": "because",
        "of": of,
        "subject": subject,
        "delay": delay,
        "title": answer.title,
        "message": answer.message,
        "tables": answer.tables,
        "waits": answer.waits,
        "absent": answer.absent,
        "links": links,
        "deciding": find_deciding_links(context.records, links),
        "missing": missing,
        "kept_from": kept_from,
        "forgotten": forgotten,
        "command": last["number"] if last is not None and last["fact"] == CommandGiven.__name__ else 0,
    }


def explain_missing_chain(context: Context, answer: Answer, kept_from: int | None) -> str:
    """Return why there is no chain, if the answer itself does not say so."""
    if context.records.hides:
        return HIDDEN_MESSAGE
    if answer.number and kept_from is not None:
        return f"What made it so is no longer kept: the record begins at {seconds_of(kept_from)}."
    return "Nothing is recorded about this yet."


def is_truncated(context: Context, number: int) -> bool:
    """Whether the causes of the last link are no longer kept. Otherwise it has none."""
    return any(map(context.records.is_forgotten, causes_of(context, number)))


def causes_of(context: Context, number: int) -> tuple[int, ...]:
    """Return the numbers of the causes of a change."""
    change = context.records.find(number)
    return () if change is None else change.because
