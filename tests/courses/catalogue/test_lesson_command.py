"""`manage.py lesson` helps authors."""

import re
from io import StringIO
from shutil import copy, copytree

import pytest
from django.core.management import CommandError, call_command

from courses.catalogue import CONTENT

pytestmark = pytest.mark.slow

FILE = CONTENT / "kubernetes-architecture/00-the-loop/05-restarts-and-crashloopbackoff.md"


def run_lesson_command(*arguments: str) -> str:
    out = StringIO()
    call_command("lesson", *arguments, stdout=out, no_color=True)
    return out.getvalue()


def test_check_plays_the_lesson():
    text = run_lesson_command("check", str(FILE))

    assert "Its container has started five times" in text
    assert "The cards, in order:\n   30.000  You typed: kubectl create deployment greeter" in text


def test_check_reports_unsolvable_task(tmp_path):
    path = tmp_path / "course/00-first/01-lesson.md"
    path.parent.mkdir(parents=True)
    copytree(CONTENT / "clusters", tmp_path / "clusters")
    copy(CONTENT / "misconceptions.yaml", tmp_path)
    text = FILE.read_text(encoding="utf-8").replace('number: "0.5"', 'number: "0.1"')
    text = text.replace("  - run 85s\n", "  - run 5s\n").replace("22 s later", "33 s later")
    path.write_text(text, encoding="utf-8")

    with pytest.raises(CommandError, match="5 problems found"):
        run_lesson_command("check", str(path))


def test_check_says_what_a_prediction_and_a_misconception_lack(tmp_path):
    path, out = tmp_path / "course/00-the-loop" / FILE.name, StringIO()
    path.parent.mkdir(parents=True)
    copytree(CONTENT / "clusters", tmp_path / "clusters")
    path.write_text(re.sub(r"(?m)^measure:.*\n", "", FILE.read_text(encoding="utf-8")), encoding="utf-8")

    with pytest.raises(CommandError):
        call_command("lesson", "check", str(path), stdout=out, no_color=True)

    assert re.search(r"\.md:\d+: The answer decides no prediction. Add 'measure'", out.getvalue())
    assert re.search(r"\.md:\d+: The misconception '\S+' has no correction", out.getvalue())


def test_check_names_the_line_of_a_mistake(tmp_path):
    path = tmp_path / "course/00-first/01-lesson.md"
    path.parent.mkdir(parents=True)
    path.write_text("no front matter", encoding="utf-8")

    with pytest.raises(CommandError, match=r"01-lesson\.md:1: a lesson must begin with front matter"):
        run_lesson_command("check", str(path))


@pytest.mark.parametrize("action", ["check", "preview"])
def test_a_file_that_is_no_lesson_is_refused(action, tmp_path):
    with pytest.raises(CommandError, match=r"a lesson must be a file NN-slug\.md in a folder NN-module"):
        run_lesson_command(action, str(tmp_path / "notes.md"))


def test_names_lists_what_a_lesson_can_use():
    assert "pods_ready(workload, count): The Deployment asks for" in run_lesson_command("names")


def test_chain_saves_the_causes_for_the_handout(tmp_path):
    path = tmp_path / "course/00-the-loop" / FILE.name
    path.parent.mkdir(parents=True)
    copytree(CONTENT / "clusters", tmp_path / "clusters")
    path.write_text(FILE.read_text(encoding="utf-8"), encoding="utf-8")

    assert "0.5: 5 steps" in run_lesson_command("chain", str(path))
    assert "0:39 The kubelet doubled the pause to 40 s" in (tmp_path / "course/chains.yaml").read_text()
