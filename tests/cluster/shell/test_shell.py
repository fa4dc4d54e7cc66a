"""The simulated shell does what a shell does, in the time of the cluster, and no script can stop the
cluster."""

import tracemalloc

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8sarch.cluster.runtime.commands import IN_CONTAINERS
from k8sarch.cluster.shell.commands.control import CONTROL
from tests.cluster.runtime.worlds import printed, run_command

SCRIPTS = {
    'x="a  b"; echo $x "$x" \'$x\' ${x%b}': "a b a  b $x a\n",
    "echo ${y:-none} ${#HOME} $((7 / 2 * (1 + 1)))": "none 5 6\n",
    "for i in 1 2 3; do [ $i = 2 ] && continue; echo $i; done": "1\n3\n",
    "i=0; while true; do i=$((i+1)); [ $i -gt 2 ] && break; done; echo $i": "3\n",
    "if grep -q root /etc/passwd; then echo yes; else echo no; fi": "yes\n",
    "case v1.27 in v1.*) echo one ;; *) echo other ;; esac": "one\n",
    "f() { echo $1; return 3; }; f a; echo $?": "a\n3\n",
    "false || echo or; (exit 4); echo $?": "or\n4\n",
    'seq 3 | while read n; do echo "<$n>"; done | tail -n 1': "<3>\n",
    "cat <<EOF > /tmp/f\n$HOSTNAME\nEOF\ncat /tmp/f; rm /tmp/f; ls /tmp | wc -l": "box\n0\n",
    "echo a,b | cut -d, -f2; echo hello | sed 's/l\\+/L/' | tr a-z A-Z": "b\nHELO\n",
    "echo $(echo $(echo deep)) `echo old`": "deep old\n",
    "x=~/a; [ $x = $HOME/a ] && [ ~ = $HOME ] && echo yes '~' b~": "yes ~ b~\n",
    "HOME=/tmp; touch ~/a.y ~/b.y; echo ~/*.y": "/tmp/a.y /tmp/b.y\n",
    "i=3; echo $((i <<= 2)) $((i -= 2)) $((i <= 10))": "12 10 1\n",
    "timeout -s KILL 5 sh -c 'echo in time'; nice -n 5 echo nice": "in time\nnice\n",
    "echo a b | xargs -I{} echo '<{}>'; echo ${HOME/oo/x}": "<a b>\n/rxt\n",
    "printf 'a 1\\nb 2\\n' | awk '$2 > 1 { print $1, $NF; }'": "b 2\n",
    "x=0; echo $((x && 1 / x)) $((1 || x++)) $((x ? 1 / x : 5)) $x": "0 1 5 0\n",
    "echo abc | grep -oE 'a|ab'": "ab\n",
    "echo aa | grep '\\(a\\)\\1'": "sh: the back-reference \\1 is not simulated\n",
    "cat <(echo a)": "sh: process substitution is not simulated; use a pipe or a file\n",
    "alias say='echo hi'\nsay you; unalias say; say": "hi you\nsh: say: not found\n",
    "alias seq='seq 2'\nseq 3": "2\n3\n",
    "{ }": 'sh: syntax error: unexpected "}"\n',
    "nosuch; echo $?": "sh: nosuch: not found\n127\n",
    "trap 'echo bye' EXIT; echo hi": "hi\nbye\n",
    "yes | head -n 2; printf '%s=%02d\\n' a 1 b 2": "y\ny\na=01\nb=02\n",
    "sleep 1 & sleep 2 & wait; date +%T": "00:00:02\n",
    "set -e; if false; then :; fi; echo on; false; echo off": "on\n",
    "set -x; a='b c' d=; echo $a \"$a\"": "+ a='b c' d=\n+ echo b c 'b c'\nb c b c\n",
    "echo '10.0.0.9 box.web.svc box' > /etc/hosts; hostname -f": "box.web.svc\n",
    "dd if=/dev/zero of=/tmp/a bs=1M count=3 2> /dev/null; cp /tmp/a /b; du -h /tmp; date +%T": (
        "3.1M\t/tmp\n00:00:00\n"
    ),
    "fallocate -l 2G /a; df | grep -o ' 10%'; rm /a; df | grep -o ' 9%'": " 10%\n 9%\n",
    "cd /tmp; touch a b; find . -type f -not -path './a*' -delete; ls": "a\n",
    "cd /tmp; touch a b c; find . '(' -name a -o -name c ')' -exec rm {} +; ls": "b\n",
    "cd /tmp; fallocate -l 2G a; seq 9 > b; find . -size +1G; ls -lh a | grep -o 2.0G": "./a\n2.0G\n",
    "cd /tmp; mkdir -p a/b c; fallocate -l 2G a/b/x; du -h -d 1 | sort -h | cut -f2": "./c\n.\n./a\n",
    "fallocate -l 2G /a; truncate -s 0 /a; du /a": "0\t/a\n",
    "fallocate -l 200G /a": "fallocate: fallocate failed: No space left on device\n",
    "fallocate -l 91G /a; dd if=/dev/zero of=/b bs=1M 2>&1 | cut -d: -f3": " No space left on device\n",
    "mkdir a; echo x > a/b; tar cf t a && mkdir c && tar xf t -C c && cat c/a/b; tar cf t d": (
        "x\ntar: d: No such file or directory\ntar: error exit delayed from previous errors\n"
    ),
}


def test_bash_has_arrays_and_counting_loops():
    script = "a=(x 'y z'); a+=(w); for ((i=0; i<${#a[@]}; i++)); do echo $i ${a[$i]}; done"
    _, containers, _ = run_command("bash", "-c", script, image="bash:5")

    assert printed(containers) == "0 x\n1 y z\n2 w\n"


def test_an_unknown_image_has_the_files_that_are_copied_from_it():
    script = "cp /opt/agent.jar /tmp && ls /tmp"
    _, containers, _ = run_command("sh", "-c", script, image="example/agent:1")

    assert printed(containers).endswith("We pretend that it has /opt/agent.jar.\nagent.jar\n")


@pytest.mark.parametrize("script", SCRIPTS)
def test_a_script_prints_what_a_shell_prints(script):
    _, containers, process = run_command("sh", "-c", script)

    assert printed(containers) == SCRIPTS[script]
    assert process.state == "exited"


def test_time_passes_while_a_script_sleeps():
    _, containers, process = run_command("sh", "-c", "echo a; sleep 5; echo b; exit 3")

    first, second = containers.log("u1", "main")
    assert (second.at - first.at, process.exit_code) == (5_000_000, 3)


@pytest.mark.parametrize("script", ["awk 'a{}b{{{{'", "sed 'p{}x'"])
def test_a_long_script_of_awk_or_sed_is_read_in_linear_time(script):
    run_command("sh", "-c", f"echo a | {script.format(chr(10) * 50_000)}")


LONG = "x=$(yes a | tr -d '\\n' | head -c 30000); "


@pytest.mark.parametrize(
    "script",
    [
        f"echo {'$x' * 3_000}",
        f"echo {{{',' * 5_000}}}{'b' * 10_000}",
        f"echo ${{x//a/{'$x' * 5}}}",
        f"echo $x | xargs -Ia echo {'a' * 3_000}",
        f"seq 9000 | xargs -n1 echo {'b' * 10_000}",
        f"echo $x | sed 's/.*/{'&' * 9_000}/'",
        f"echo $x | awk '{{print {'$0 ' * 3_000}}}'",
        'printf "%s$x" $(seq 3000)',
        "seq -s $x 3000",
        f"echo $x > f; cat {'f ' * 3_000}",
        f"echo $x > f; tar cf - {'f ' * 3_000}",
    ],
    ids=lambda script: script[:20],
)
def test_no_command_multiplies_a_text_without_limit(script):
    """A short line could fill the memory of the server otherwise."""
    run_command("bash", "-c", LONG + script, image="bash:5")
    tracemalloc.start()
    try:
        run_command("bash", "-c", LONG + script, image="bash:5")
        assert tracemalloc.get_traced_memory()[1] < 30_000_000
    finally:
        tracemalloc.stop()


def test_an_expensive_pattern_is_stopped():
    """The other clusters of the server wait for each command."""
    _, containers, _ = run_command("sh", "-c", f"{LONG}echo $x | grep -E '(a?){{300}}b'")

    assert "CPU time limit exceeded" in printed(containers)


WORDS = sorted({*IN_CONTAINERS, *CONTROL})
PIECES = [
    "$x", '"', "'", "$(", "`", ")", "((", "{", "}", "|", "||", "&&", "&", ";", ";;", "\n", "if ", "then ",
    "fi", "while ", "do ", "done", "for i in ", "case ", "esac", "in ", "<<EOF\n", "EOF\n", "< ", "> ",
    "2>&1", "/tmp/a", "-n ", "-f ", "-c ", "99999999999", "a*", "s/a/b/g", "${x:-", "${x%%", "}", "\\",
    "!", "[ ", " ]", "x=", "%9999d", "$((x+1))", "localhost", ":(){ :|:& };:", "(a*)*b",
]  # fmt: skip


@settings(max_examples=150)
@given(st.lists(st.sampled_from(PIECES) | st.sampled_from(WORDS).map("{} ".format), max_size=12).map("".join))
def test_no_script_fails_or_stops_the_cluster(script):
    _, containers, process = run_command("sh", "-c", script, until=20)

    assert len(printed(containers)) < 50_000
    if process.state == "running":
        containers.exec("u1", "main", ("sh", "-c", script), script)
        assert process.tasks is None or len(process.tasks.tasks) <= 65
