"""Options that the commands of the shell have, and those that they lack."""

import pytest

from tests.cluster.runtime.worlds import printed, run_command


@pytest.mark.parametrize("line", ["ls -t", "grep --null a", "find / -mmin 5", "sed -z p", "stat -c %a /"])
def test_an_option_that_is_not_simulated_is_named(line):
    _, containers, process = run_command("sh", "-c", line, until=1)

    assert process.exit_code == 2
    assert f"[simulated] the option {next(w for w in line.split() if w[0] == '-')} is" in printed(containers)


def test_long_options_have_the_effect_of_their_letters():
    line = "printf 'a\\nB\\nab\\n' | grep --ignore-case -x -e a --regexp b | head --lines 5"

    assert printed(run_command("sh", "-c", line, until=1)[1]) == "a\nB\n"
