"""Template tags and filters of lesson pages."""

import json
import re
from collections.abc import Mapping
from functools import lru_cache

from django import template
from django.core.cache import caches
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.html import escape, format_html
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from courses import catalogue, formats
from courses.catalogue import Module, prose, shapes
from courses.catalogue.figure import Figure
from courses.catalogue.lesson import Lesson, Task
from courses.catalogue.questions import Choice
from courses.learning.reports import Score
from courses.models import MarkKind, Step
from k8sarch import components
from k8sarch.cluster import extract_typed_text, parse_command
from k8sarch.diagrams import figure_svg
from k8sarch.explain.script import PLACEHOLDER

register = template.Library()

TOKEN = "the-token-of-this-page"
PROPER_NAMES = ("API server", "kube-proxy", "Raft", "Docker")
CACHED_LINE_MAX = 1000  # characters; bounds the cache, because instructors write lines too

_cached_line = lru_cache(maxsize=2048)(prose.inline)


@register.simple_tag(takes_context=True)
def empty_strip(context: template.Context) -> SafeString:
    """The task strip for somebody who has not worked on the lesson yet.

    Cached for each language and way of grading, because a whole class opens the page at once. Only the CSRF
    token of the forms differs.
    """
    key = f"strip/{context['lesson'].number}/{get_language()}/{context['is_graded']}"
    html = caches["template_fragments"].get(key)
    if html is None:
        values = {str(name): value for name, value in context.flatten().items()}
        html = render_to_string("courses/lesson/_strip.html", {**values, "csrf_token": TOKEN})
        caches["template_fragments"].set(key, html, timeout=None)
    return mark_safe(html.replace(TOKEN, str(context["csrf_token"])))


@register.simple_tag
def figure(part: Figure) -> SafeString:
    """Render a figure as SVG. Its boxes link to their lessons, and all text is escaped."""
    return mark_safe(figure_svg(part.name, part.data, lesson_urls()))


def lesson_urls() -> dict[str, str]:
    """The URL of each lesson, by number. Boxes in a figure link to them."""
    return {lesson.number: lesson.url for lesson in catalogue.current().lessons}


@register.simple_tag
def what_next_url() -> str:
    """The URL of the page "What next", or "" if the course has none."""
    return reverse("courses:what_next") if catalogue.current().course.what_next else ""


@register.filter
def line(text: str) -> SafeString:
    """Render one line of a lesson's Markdown. Raw HTML is escaped. Lessons are in English, so a page in
    another language marks them with `lang="en"` for screen readers.
    """
    html = _cached_line(str(text)) if len(text) <= CACHED_LINE_MAX else prose.inline(text)
    return mark_safe(html if (get_language() or "en") == "en" else f'<span lang="en">{html}</span>')


@register.filter
def paragraphs(text: str) -> SafeString:
    """Render the Markdown of an exercise. Raw HTML is escaped."""
    return mark_safe(prose.paragraphs(text))


@register.filter
@lru_cache(maxsize=1024)
def step_text(text: str) -> SafeString:
    """Render the Markdown of a step. The first name of each component marks it in the picture."""
    return mark_safe(prose.paragraphs(text, links_components=True))


@register.filter
def without_links(html: str) -> SafeString:
    """Remove links, their icons and glossary buttons, for a page without the cluster and the glossary."""
    return mark_safe(re.sub(r"(?s)</?(a|button)\b[^>]*>|<svg\b.*?</svg>", "", html))


@register.filter
def first_paragraph(html: str) -> SafeString:
    """The first paragraph of a text, without its links."""
    return without_links(f"{html.partition('</p>')[0]}</p>")


@register.filter
def inline_code(text: str) -> SafeString:
    """Plain text as HTML, with `words` between backticks as code."""
    return mark_safe(re.sub(r"`([^`]+)`", r"<code>\1</code>", escape(text)))


@register.filter
def in_minutes(text: str) -> str:
    """Write times from 10 s as the clock does: "15.7 s" as "15 s", "355.9 s" as "5 min 55 s". Other texts
    stay as they are."""
    match = re.fullmatch(r"(\d+(?:\.\d+)?) s", text)
    if match is None or float(match[1]) < 10:
        return text
    minutes, seconds = divmod(int(float(match[1])), 60)
    if not minutes:
        return f"{seconds} s"
    if not seconds:
        return _("{minutes} min").format(minutes=minutes)
    return _("{minutes} min {seconds} s").format(minutes=minutes, seconds=seconds)


@register.filter
def in_offset(duration: int) -> str:
    """Write microseconds as the clock of a cluster does, with a sign: "+5 ms", "+45 s", "+5 min 50 s"."""
    if 0 < duration < formats.SECOND:
        return f"+{round(duration / 1000)} ms"
    return "+" + in_minutes(f"{duration // formats.SECOND} s")


@register.filter
def solution(task: Task) -> list[tuple[str, bool]]:
    """The steps of a task's answer, as (text, whether to type it into the terminal). Placeholders become
    words such as `<pod of web>`. Waiting is left out, and so is what depends on an accident.
    """
    steps = []
    for line in (line for part in task.judged for line in part.commands):
        if line.startswith(("say ", "solved")) or "{accident}" in line:
            continue
        is_typed = not line.startswith(("fault ", "heal ", "move "))
        text = extract_typed_text(line) or line if is_typed else f"{parse_command(line).describe()}."
        steps.append((PLACEHOLDER.sub(describe_placeholder, text), is_typed))
    return steps


def describe_placeholder(match: re.Match[str]) -> str:
    """Describe a placeholder: `{pod:web}` becomes `<pod of web>`."""
    kind, *app = match[1].split(":")
    return f"<{' of '.join([kind.removesuffix('-of').replace('-', ' '), *app])}>"


@register.filter
def with_any_pod(sentence: str) -> str:
    """The sentence of a turning point for the notes, where the name of its pod is not known."""
    return sentence.replace("{pod}", "`<pod>`")


@register.filter
def phrase(text: str) -> str:
    """An answer for use within a sentence: without its full stop."""
    return text.removesuffix(".")


@register.filter
def own_answer(score: Score) -> str:
    """The learner's answer for use within a sentence: "30 s", or "30 s, then 300 s" if it was changed."""
    first, later = (phrase(in_minutes(text)) for text in (score.yours, score.later))
    return _("{first}, then {later}").format(first=first, later=later) if later else first


@register.filter
def points_against(task: Task, score: Score) -> list[int]:
    """The turning points that disprove the chosen answer, each as the `stop` of its row."""
    misconceptions = {choice.misconception for choice in score.question.choices if choice.text == score.last}
    return [stop for misconception, stop in task.disproofs if misconception in misconceptions]


@register.filter
def misconception(tag: str) -> str:
    """The tag of a misconception in words: `pods-move` becomes "Pods move"."""
    words = tag.replace("-", " ")
    for name in PROPER_NAMES:
        words = words.replace(name.lower().replace("-", " "), name)
    return words[:1].upper() + words[1:]


@register.filter
def correction(tag: str) -> str:
    """What is true instead of a misconception, or "" if no lesson has it any more."""
    return catalogue.current().corrections.get(tag, "")


@register.filter
def reply(choice: Choice) -> str:
    """Why an answer is wrong: its own reply, or else the correction of its misconception."""
    return choice.reply or correction(choice.misconception)


@register.filter
def mark_kinds(lesson: Lesson) -> list[tuple[str, str]]:
    """The marks that can be earned in a lesson, with their names."""
    return [(kind, str(MarkKind(kind).label)) for kind in lesson.marks]


@register.filter
def is_done(steps: dict[str, Step], number: str) -> bool:
    return steps.get(number) == Step.DONE


@register.filter
def can_skip(module: Module, steps: dict[str, Step]) -> bool:
    """Whether the module has questions for a test, and lessons that are not done."""
    return any(lesson.general_quizzes for lesson in module.lessons) and not all(
        is_done(steps, lesson.number) for lesson in module.lessons
    )


register.filter("in_seconds", formats.in_seconds)
register.filter("in_clock", formats.in_clock)
register.filter("offered", shapes.choices_for)
register.filter("shape_name", shapes.name_of)
register.filter("why_wrong", shapes.why_wrong)
register.filter("shape_in", shapes.pattern_from_sentence)


@register.filter
def actor_icon(message: str) -> SafeString:
    """The icon of the learner, or of the component that a sentence names first, in its colour."""
    name = components.NAMES.search(message)
    if message.startswith("You "):
        tone, icon = "you", "user"
    elif name:
        component = components.named_by(name)
        tone, icon = component.key, component.icon
    else:
        tone, icon = "plain", "activity"
    return format_html('<span class="actor tone-{}">{}</span>', tone, mark_safe(components.icon_svg(icon)))


@register.filter
def as_json(value: object) -> str:
    """JSON for an HTML attribute; the template escapes it."""
    return json.dumps(value)


@register.filter
def describe_look(target: str) -> str:
    """What a hint asks to look at, or a raised hand is about, in words."""
    parts = {
        "part:metrics": _("the metrics"),
        "part:timeline": _("the timeline at the bottom"),
        "part:timers": _("the timers"),
        "part:because": _("the “Why?” panel"),
        "part:events": _("the Events tab"),
        "part:kubectl": _("the terminal"),
    }
    if target in parts:
        return parts[target]
    kind, _slash, rest = target.partition("/")
    name = rest.rpartition("/")[2].replace("-*", "").replace("*", "")
    if kind == "pods":
        return _("a pod of %(app)s") % {"app": name}
    if kind == "services":
        return _("Service %(name)s") % {"name": name}
    if "*" in target and (component := components.referred_to(target)):
        return _("%(program)s in the picture") % {"program": component.name}
    return shapes.name_of(target) if kind in ("machines", "components") else name


@register.filter
def of_lesson(marks: Mapping[str, frozenset[str]], number: str) -> frozenset[str]:
    """The marks of one lesson."""
    return marks.get(number, frozenset())
