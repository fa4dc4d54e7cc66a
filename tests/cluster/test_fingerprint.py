"""The release of the simulation names what a cluster does, not how it is described."""

from k8sarch.cluster.fingerprint import digest_of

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
    return digest_of([(name, source.encode())])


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
