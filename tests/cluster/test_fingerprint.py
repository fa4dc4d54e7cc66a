"""The release of the simulation names what a cluster does, not how it is described."""

from k8sarch.cluster import fingerprint
from k8sarch.cluster.fingerprint import compute_digest, current_stamp

SOURCE = '''
"""A module."""
PERIOD = 5  # seconds
WORDS = {"a", "b"}

class Fact:
    """A fact."""

    def describe(self) -> str:
        return f"It happens every {PERIOD} s."

    def act(self, number):
        """Act."""
        return number in (1, 2)
'''


def digest(source: str, name: str = "facts.py") -> str:
    return compute_digest([(name, source.encode())])


def test_a_corrected_sentence_is_the_same_release():
    corrected = SOURCE.replace("It happens every", "This happens each").replace("A module", "One module")
    corrected = corrected.replace("# seconds", "# real seconds").replace('"""Act."""', '"""Act on it."""')

    assert corrected != SOURCE
    assert digest(corrected) == digest(SOURCE)


def test_another_number_is_another_release():
    for old, new in (("PERIOD = 5", "PERIOD = 6"), ("(1, 2)", "(1, 3)"), ('{"a", "b"}', '{"a", "c"}')):
        assert digest(SOURCE.replace(old, new)) != digest(SOURCE)


def test_the_text_of_a_command_is_part_of_the_release():
    corrected = SOURCE.replace("It happens every", "This happens each")

    assert digest(corrected, "commands.py") != digest(SOURCE, "commands.py")


def stamp(source: str, earlier: bytes = b"", name: str = "facts.py") -> bytes:
    return current_stamp([(name, source.encode())], earlier)


def test_a_valid_stamp_is_reused_and_names_the_digest():
    earlier = stamp(SOURCE)

    assert stamp(SOURCE, earlier) is earlier
    assert earlier.split()[0].decode() == digest(SOURCE)


def test_a_stamp_of_other_sources_or_versions_is_ignored(monkeypatch):
    earlier, changed = stamp(SOURCE), SOURCE.replace("PERIOD = 5", "PERIOD = 6")

    assert stamp(changed, earlier) == stamp(changed) != earlier
    assert stamp(SOURCE, earlier, "other.py") == stamp(SOURCE, name="other.py") != earlier
    monkeypatch.setattr(fingerprint, "python_version", lambda: "4.0.0")
    assert stamp(SOURCE, earlier) == stamp(SOURCE) != earlier


def test_a_damaged_stamp_is_ignored():
    whole = stamp(SOURCE)

    for index in range(0, len(whole), 7):
        assert stamp(SOURCE, whole[:index]) == whole
        assert stamp(SOURCE, whole[:index] + b"\xff" + whole[index + 1 :]) == whole
