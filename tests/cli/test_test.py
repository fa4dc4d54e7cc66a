"""`manage.py test PATH` finds the tests of a source file."""

import pytest

from k8sarch.cli import test


@pytest.mark.parametrize(
    "source, expected",
    [
        ("k8sarch/cluster/etcd/raft.py", "tests/cluster/etcd/test_raft.py"),
        ("k8sarch/cluster/etcd", "tests/cluster/etcd"),
        ("k8sarch/cluster/faults/power_off.py", f"{test.STORY_TEST}[power_off]"),
        ("courses/gradebook/grade_views.py", "tests/courses/gradebook"),
    ],
)
def test_source_path_maps_to_its_tests(source, expected):
    assert expected in test.expand_source_path(source)


@pytest.mark.parametrize(
    "argument", ["-x", "k8sarch", "tests/cluster", "tests/cluster/test_stories.py::test_x"]
)
def test_other_arguments_pass_through_to_pytest(argument):
    assert test.expand_source_path(argument) == [argument]


@pytest.mark.parametrize(
    ("arguments", "selects_files"),
    [(["-x", "tests/js"], True), (["--ignore", "tests/js"], False), (["--ignore=tests/js", "-x"], False)],
)
def test_value_of_an_option_does_not_select_files(arguments, selects_files):
    assert test.selects_files(arguments) == selects_files


def test_file_without_tests_is_reported():
    with pytest.raises(SystemExit, match="templates/base.html"):
        test.expand_source_path("templates/base.html")


def test_story_test_exists_under_the_expected_name():
    path, _, name = test.STORY_TEST.partition("::")

    assert f"def {name}(" in (test.ROOT / path).read_text()


def test_postgresql_list_names_existing_tests():
    for entry in test.POSTGRESQL_TESTS:
        path, _, name = entry.partition("::")

        assert (test.ROOT / path).exists(), entry
        assert not name or f"def {name}(" in (test.ROOT / path).read_text(), entry
