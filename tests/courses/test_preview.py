"""The preview of a lesson follows its file. tests/browser/test_authoring.py tests its command and page."""

import shutil

import pytest

from courses import catalogue
from courses.preview import Preview


@pytest.mark.slow
def test_preview_reloads_and_keeps_the_last_valid_version(tmp_path, settings):
    settings.LESSON_CONTENT = shutil.copytree(catalogue.CONTENT, tmp_path / "content")
    [file] = tmp_path.glob("content/*/00-the-loop/01-*.md")
    text, title = file.read_text(encoding="utf-8"), catalogue.current().numbered("0.1").title
    preview = Preview()

    file.write_text(text.replace("check: ", "check: no_", 1), encoding="utf-8")
    preview.look()
    assert preview.error.startswith(f"{file.name}, line ") and "unknown check" in preview.error
    assert (preview.version, catalogue.current().numbered("0.1").title) == (1, title)

    file.write_text(text.replace(title, "Another title"), encoding="utf-8")
    preview.look()
    assert (preview.version, preview.error) == (2, "")
    assert catalogue.current().numbered("0.1").title == "Another title"
