"""`manage.py lesson preview`: an author sees each saved version of a lesson, and what is wrong with its file.

In CI, tests/courses/test_preview.py tests this without a server and a browser.
"""

import os
import shutil
import signal
import subprocess
import sys
from functools import partial

import pytest
from playwright.sync_api import expect

from courses.catalogue import CONTENT
from tests.support.servers import ROOT
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.browser, pytest.mark.exhaustive]


def test_preview_reloads_and_keeps_the_last_valid_version(tmp_path, new_page):
    shutil.copytree(CONTENT, tmp_path / "content")
    [file] = tmp_path.glob("content/*/00-the-loop/05-*.md")
    text = file.read_text(encoding="utf-8")
    preview = subprocess.Popen(
        [sys.executable, str(ROOT / "manage.py"), "lesson", "preview", str(file)],
        env={**os.environ, "K8SARCH_NO_VENV": "1"},
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,  # so that the signal reaches the server, too
        # a shell lets its background jobs ignore Ctrl-C, and so would the server if the tests are such a job
        preexec_fn=partial(signal.signal, signal.SIGINT, signal.SIG_DFL),
    )
    try:
        ready = next(line for line in preview.stdout if line.startswith("Ready."))
        page = new_page()
        page.goto(ready.split()[2])
        article, error = page.locator("#lesson-text"), page.locator("[data-preview]")
        expect(page.locator("#stage svg").first).to_be_visible()

        file.write_text(text.replace("check: printed", "check: printd"), encoding="utf-8")
        expect(error).to_contain_text("unknown check 'printd'; did you mean 'printed'?")
        expect(article).to_contain_text("A colleague gives you")

        file.write_text(text.replace("A colleague gives you", "A friend gives you"), encoding="utf-8")
        expect(article).to_contain_text("A friend gives you")
        expect(error).to_be_hidden()
    finally:
        os.killpg(preview.pid, signal.SIGINT)
        preview.wait(timeout=TIMEOUT)
        preview.stdout.close()
