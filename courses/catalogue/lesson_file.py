"""Read a lesson file: front matter, Markdown, and fenced blocks with YAML in them.

Markdown becomes HTML here, once. Raw HTML and images are refused. Links may lead to https pages, to our own
pages and to shapes on the stage (`[kubelet](shape:components/worker-2/kubelet)`). BLOCK_KINDS has the kinds
of blocks; any other fence is a block of code.
"""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import Annotated, Any

from markdown_it.token import Token

from courses.catalogue import exercise_block, prose, scenes
from courses.catalogue.answers import AnsweredQuestion
from courses.catalogue.challenges import Challenge
from courses.catalogue.component_task import ComponentBlock
from courses.catalogue.document import Document, LessonError, Mistake, Model
from courses.catalogue.explain_block import Explain
from courses.catalogue.fields import Focus, Lines, Links, Number, Scene, Text, must_match
from courses.catalogue.figure import Figure
from courses.catalogue.glossary import EMPTY_GLOSSARY, Glossary, mark_terms
from courses.catalogue.lesson import File, Lesson, Part, Prose, Task
from courses.catalogue.picture import PictureBlock
from courses.catalogue.point import Point
from courses.catalogue.questions import PredictBlock, QuizBlock
from courses.catalogue.sliders import Slider
from courses.catalogue.task_block import TaskBlock
from courses.catalogue.tour import Tour
from courses.limits import LESSON_CHARACTERS_MAX
from k8sarch.cluster import NotYaml, parse_yaml_documents

BLOCK_MODELS: dict[str, Any] = {
    "challenge": Challenge,
    "component": ComponentBlock,
    "explain": Explain,
    "figure": Figure,
    "picture": PictureBlock,
    "point": Point,
    "predict": PredictBlock,
    "quiz": QuizBlock,
    "slider": Slider,
    "task": TaskBlock,
    "tour": Tour,
}
BLOCK_KINDS = {*BLOCK_MODELS, "exercise", "file"}
KINDS_WITH_OPTIONAL_NAME = {"explain", "figure", "picture", "predict", "tour"}
BLOCK_NAME = re.compile(r"[a-z0-9]+([-_][a-z0-9]+)*", re.ASCII)
MANIFEST_NAME = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*\.yaml", re.ASCII)
FILE_NAME = re.compile(r"(\d\d)-([a-z0-9]+(?:-[a-z0-9]+)*)", re.ASCII)


class FrontMatter(Model):
    """The keys at the top of a lesson. `speaks` has words of the text, each with the shape that it highlights
    at its first use. A lesson with an exercise or a challenge has no `cluster`.
    """

    title: Text
    number: str | None = None
    minutes: Number
    cluster: Text = ""
    scene: Scene
    focus: Focus = ""
    goal: Text
    remember: Text = ""
    reading: Links = ()
    sources: Lines
    speaks: dict[str, Annotated[str, must_match(prose.SHAPE, "the name of a shape")]] = {}
    questions: tuple[AnsweredQuestion, ...] = ()


def read(path: Path, glossary: Glossary = EMPTY_GLOSSARY) -> Lesson:
    """Read the lesson in `path`, which has the form NN-module/NN-slug.md. Raises LessonError."""
    file_match, module = FILE_NAME.fullmatch(path.stem), FILE_NAME.fullmatch(path.parent.name)
    if file_match is None or module is None:
        raise LessonError(path, 1, "a lesson must be a file NN-slug.md in a folder NN-module")
    text = path.read_text(encoding="utf-8")
    if len(text) > LESSON_CHARACTERS_MAX:
        raise LessonError(path, 1, f"a lesson can have at most {LESSON_CHARACTERS_MAX} characters")
    return parse(
        text,
        path=path,
        number=f"{int(module[1])}.{int(file_match[1])}",
        slug=file_match[2],
        module_slug=module[2],
        glossary=glossary,
    )


def parse(
    text: str,
    *,
    path: Path | str,
    number: str,
    slug: str,
    module_slug: str,
    glossary: Glossary = EMPTY_GLOSSARY,
) -> Lesson:
    """Parse the lesson in `text`. `path` appears in error messages. Raises LessonError."""
    document, body, lines_before = _split_front_matter(text, path)
    front_matter = document.validate(FrontMatter)
    tokens = _parse_markdown(body, path, lines_before)
    prose.link_shapes(tokens, front_matter.speaks)
    prose.link_components(tokens)
    glossary_terms = mark_terms(tokens, glossary)
    parts = tuple(_complete_parts(_read_parts(tokens, path, lines_before), front_matter))
    variants = [part.variant for part in parts if isinstance(part, Task | Challenge) and part.variant]
    own_cluster = variants[0].spec if variants else None
    with document.locate_mistakes():
        if front_matter.number not in (None, number):
            raise Mistake(f"the folder and the file name say {number}", "number")
        if own_cluster is None:
            front_matter.require("cluster")
    return Lesson(
        number=number,
        slug=slug,
        module_slug=module_slug,
        title=front_matter.title,
        minutes=front_matter.minutes,
        cluster=f"lesson-{slug}" if own_cluster else front_matter.cluster,
        own_cluster=own_cluster,
        goal=front_matter.goal,
        remember=front_matter.remember,
        reading=front_matter.reading,
        sources=front_matter.sources,
        parts=parts,
        scene=front_matter.scene,
        focus=front_matter.focus,
        words=glossary_terms,
        questions=front_matter.questions,
    )


def _split_front_matter(text: str, path: Path | str) -> tuple[Document, str, int]:
    """Return the front matter, the body, and the number of lines before the body."""
    lines = text.splitlines(keepends=True)
    if not lines or lines[0].rstrip() != "---":
        raise LessonError(path, 1, "a lesson must begin with front matter between two lines of ---")
    end = next((number for number, line in enumerate(lines[1:], 1) if line.rstrip() == "---"), None)
    if end is None:
        raise LessonError(path, 1, "the front matter does not end; write --- after it")
    front_matter = Document.parse("".join(lines[1:end]), path, lines_before=1)
    return front_matter, "".join(lines[end + 1 :]), end + 1


def _parse_markdown(body: str, path: Path | str, lines_before: int) -> list[Token]:
    """Parse the body, and check its links."""
    tokens = prose.MARKDOWN.parse(body)
    for token in tokens:
        try:
            prose.check_token(token)
        except Mistake as mistake:
            raise LessonError(path, lines_before + _first_line(token), str(mistake)) from mistake
    return tokens


def _first_line(token: Token) -> int:
    """The line of the body in which a token begins, counted from 1."""
    return token.map[0] + 1 if token.map else 1


def _read_parts(tokens: list[Token], path: Path | str, lines_before: int) -> Iterable[Part]:
    """Yield text and blocks in their order."""
    text: list[Token] = []
    seen: set[tuple[str, str]] = set()
    has_task = False
    for token in tokens:
        kind, _, name = (token.info.strip() if token.type == "fence" else "").partition(" ")
        if kind not in BLOCK_KINDS:
            text.append(token)
            continue
        line = lines_before + _first_line(token)
        if token.level:
            raise LessonError(path, line, f"a {kind} cannot be inside a list or a quotation")
        if (kind, name) in seen:
            raise LessonError(path, line, f"there is already a {kind} {name}".rstrip())
        if text:
            yield from _read_prose(text)
            text = []
        if kind not in ("figure", "picture"):
            seen.add((kind, name))
        if kind == "point" and not has_task:
            raise LessonError(path, line, "a point comes after the task; before it, predict a shape")
        part = read_block(kind, name.strip(), token.content, path, line)
        has_task = has_task or isinstance(part, Task)
        yield part
    if text:
        yield from _read_prose(text)


def _read_prose(tokens: list[Token]) -> Iterable[Prose]:
    """Yield the text, split before each heading of the second level."""
    heading = ""
    start = 0
    for index, token in enumerate(tokens):
        if token.type == "heading_open" and token.tag == "h2" and not token.level:
            if index:
                yield Prose(prose.render(tokens[start:index]), heading)
            heading = tokens[index + 1].content
            start = index + 3  # after the heading's text and its end
    yield Prose(prose.render(tokens[start:]), heading)


def read_block(kind: str, name: str, content: str, path: Path | str, line: int) -> Part:
    """Read the block whose fence opens in `line`. Raises LessonError."""
    if kind == "file":
        return _read_manifest(name, content, path, line)
    if kind not in KINDS_WITH_OPTIONAL_NAME and not BLOCK_NAME.fullmatch(name):
        raise LessonError(path, line, f"this block needs a name such as why-odd after the word {kind}")
    document = Document.parse(content, path, lines_before=line)
    if kind == "exercise":
        return exercise_block.read(name, document)
    with document.locate_mistakes():
        return document.validate(BLOCK_MODELS[kind]).to_part(name)


def _read_manifest(name: str, content: str, path: Path | str, line: int) -> File:
    if not MANIFEST_NAME.fullmatch(name):
        raise LessonError(path, line, "a file needs a name such as web.yaml after the word file")
    try:
        parse_yaml_documents(content)
    except NotYaml as error:
        raise LessonError(path, line, f"{name} is not YAML: {error}") from error
    return File(name, content)


def _complete_parts(parts: Iterable[Part], front_matter: FrontMatter) -> Iterable[Part]:
    """Give the task the scene of the lesson, and add the question about the cause after an incident."""
    for part in parts:
        if not isinstance(part, Task):
            yield part
            continue
        yield scenes.with_scenes(part, front_matter.scene, front_matter.focus)
        if part.variant and part.variant.cause and part.variant.other_causes:
            yield exercise_block.cause_quiz(part.variant)
