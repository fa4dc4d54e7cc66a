"""The demo class is made once, and its password is kept for whoever started the site."""

import json
import stat
from io import StringIO
from pathlib import Path

import pytest
from django.contrib.auth import get_user_model
from django.core.management import call_command

from courses.models import Classroom

pytestmark = pytest.mark.django_db


def seed_demo() -> dict[str, str]:
    out = StringIO()
    call_command("seed_demo", "--empty-demo", stdout=out)
    return json.loads(out.getvalue())


def test_the_same_class_and_password_are_printed_again(settings, tmp_path):
    settings.DATA_DIR = tmp_path

    first, second = seed_demo(), seed_demo()

    assert first == second
    assert Classroom.objects.get().join_code_shown == first["join_code"]
    assert get_user_model().objects.get().check_password(first["password"])
    assert stat.S_IMODE(Path(tmp_path, "demo-instructor.txt").stat().st_mode) == 0o600


def test_deleted_password_file_is_not_recreated(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    seed_demo()
    Path(tmp_path, "demo-instructor.txt").unlink()

    assert seed_demo()["password"] is None


def test_an_instructor_that_was_switched_off_is_not_announced(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    seed_demo()
    get_user_model().objects.update(is_active=False)

    assert seed_demo()["instructor"] is None
    assert not get_user_model().objects.get().is_active


def test_deleted_demo_class_stays_deleted(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    seed_demo()
    Classroom.objects.all().delete()

    assert seed_demo()["join_code"] is None
    assert not Classroom.objects.exists()


def test_site_with_a_class_gets_no_demo_class(settings, tmp_path, room):
    settings.DATA_DIR = tmp_path

    assert seed_demo()["join_code"] is None
    assert Classroom.objects.get() == room
