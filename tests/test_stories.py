"""Plays every story: what was seen must be what stands there, and every `must` must hold. `--rewrite` writes
what was seen."""

from pathlib import Path

import pytest

from k8sarch.explain.story import play_story, story_from, text_with

STORIES = sorted((Path(__file__).parent / "stories").rglob("*.story"))


@pytest.mark.parametrize("path", STORIES, ids=[path.stem for path in STORIES])
def test_story_output_matches(path, request):
    text = path.read_text()
    story = story_from(text)
    seen, unmet = play_story(story)

    assert not unmet, "\n".join(unmet)
    if request.config.getoption("--rewrite"):
        path.write_text(text_with(story, seen))
    else:
        assert text_with(story, seen) == text


@pytest.mark.parametrize("path", STORIES, ids=[path.stem for path in STORIES])
def test_story_has_a_rule_a_source_and_an_assertion(path):
    story = story_from(path.read_text())

    assert any(line.startswith("# rule:") for line in story.head)
    assert any(line.startswith("# source:") for line in story.head)
    assert story.musts


def behaviour() -> str:
    """The reference page that lists each rule, where it comes from, and the story that holds us to it."""
    lines = [
        "# Behaviour",
        "",
        "Which rules of Kubernetes this cluster keeps, where each comes from, and the story that is "
        "played to hold us to it.",
        "Made from the heads of the stories by `pytest tests/test_stories.py --rewrite`.",
    ]
    folder = None
    for path in STORIES:
        name = path.relative_to(Path(__file__).parent / "stories")
        if name.parent != folder:
            folder = name.parent
            lines += [
                "",
                f"## {folder.name or 'the cluster'}",
                "",
                "| rule | source | story |",
                "|---|---|---|",
            ]
        head = {
            key: text
            for line in story_from(path.read_text()).head
            if ": " in line
            for key, text in [line.lstrip("# ").split(": ", 1)]
        }
        lines.append(f"| {head['rule']} | {head['source']} | [{path.stem}](../../tests/stories/{name}) |")
    return "\n".join(lines) + "\n"


def test_behaviour_reference_names_every_story(request):
    path = Path(__file__).parent.parent / "docs/reference/behaviour.md"
    if request.config.getoption("--rewrite"):
        path.write_text(behaviour())

    assert path.read_text() == behaviour()
