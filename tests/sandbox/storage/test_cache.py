"""The cache of stretches and results: bounded, lasting, and never wrong."""

import os

import pytest

from k8sarch.sandbox.storage import cache as cache_module
from k8sarch.sandbox.storage.cache import Cache, make_key
from k8sarch.sandbox.storage.folders import Folder

KEY, OTHER_KEY = make_key("a"), make_key("b")
FOLDER = Folder("cache", ".entry")


@pytest.fixture(autouse=True)
def own_data_folder(settings, tmp_path):
    settings.DATA_DIR = tmp_path


def fill(*keys, value="value", is_personal=False) -> Cache:
    """Return a cache whose entries are written."""
    cache = Cache(FOLDER)
    for key in keys:
        cache.put(key, value, 100, is_personal=is_personal)
    cache.writer.shutdown()
    return cache


def test_entry_survives_a_restart():
    fill(KEY)

    assert (Cache(FOLDER).get(KEY), Cache(FOLDER).get(OTHER_KEY)) == ("value", None)


def test_personal_entry_is_never_written():
    cache = fill(KEY, is_personal=True)

    assert cache.get(KEY) == "value" and not FOLDER.path.exists()


@pytest.mark.parametrize("length", [0, 10, -1])
def test_damaged_entry_is_missing(length):
    fill(KEY)
    FOLDER.save(KEY, FOLDER.read(KEY)[:length])

    assert Cache(FOLDER).get(KEY) is None


def test_entry_under_another_key_is_missing():
    fill(KEY)
    FOLDER.save(OTHER_KEY, FOLDER.read(KEY))

    assert Cache(FOLDER).get(OTHER_KEY) is None


def test_entry_of_other_code_is_missing():
    fill(KEY)
    upgraded = Cache(FOLDER)
    upgraded.code_digest = b"other"

    assert upgraded.get(KEY) is None


def test_entry_that_cannot_be_written_stays_in_memory():
    FOLDER.path.touch()

    assert fill(KEY).get(KEY) == "value"


def test_memory_is_bounded(monkeypatch):
    monkeypatch.setattr(cache_module, "CACHE_MEMORY_BYTES_MAX", 150)
    cache = fill(KEY, OTHER_KEY, is_personal=True)
    cache.put(make_key("large"), "value", 151, is_personal=True)

    assert list(cache.memory) == [OTHER_KEY]


def test_file_that_was_not_used_for_longest_is_removed(monkeypatch):
    fill(KEY, OTHER_KEY)
    monkeypatch.setattr(cache_module, "CACHE_DISK_BYTES_MAX", 2 * cache_module.FILE_BYTES_MIN)
    for age, key in enumerate((OTHER_KEY, KEY)):
        os.utime(FOLDER.path_of(key), (1_000 - age, 1_000 - age))

    Cache(FOLDER).get(KEY)
    fill(make_key("new"))

    assert (FOLDER.path_of(KEY).exists(), FOLDER.path_of(OTHER_KEY).exists()) == (True, False)
