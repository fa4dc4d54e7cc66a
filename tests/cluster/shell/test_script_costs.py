"""No script makes one event expensive or fills the memory of the server, and long work takes cluster time."""

import pickle

import pytest

from k8sarch.cluster.kernel.clock import minutes, seconds
from k8sarch.cluster.kernel.cost import EVENT_COST_MAX, meter
from k8sarch.cluster.runtime.container_config import ContainerConfig
from k8sarch.cluster.runtime.containers import SCRIPTS_MEMORY_MAX
from k8sarch.cluster.runtime.messages import Probe
from k8sarch.cluster.runtime.probe_answers import check
from k8sarch.cluster.runtime.programs import START_TIME
from k8sarch.cluster.shell.credit import SPEED
from k8sarch.cluster.shell.parser import parse
from tests.cluster.runtime.worlds import costliest_event, printed, run_command, workers

pytestmark = pytest.mark.slow

LONG = "a=xxxxxxxxxxxxxxxx; for i in 1 2 3 4 5 6 7 8 9; do a=$a$a; done; "  # 8,192 letters
EXCEEDED = "CPU time limit exceeded\n"
ENDLESS = "while :; do :; done"


def run(script: str, until: int = 60) -> tuple:
    """Run a script of bash, or one of Python if it has several lines. Returns its log and its process."""
    words, image = (
        (("python3", "-c", script), "python") if "\n" in script else (("bash", "-c", script), "bash:5")
    )
    world, containers, process = run_command(*words, image=image, until=0)
    assert costliest_event(world, seconds(until)) <= EVENT_COST_MAX
    return printed(containers), process


def machine_with(count: int, script: str) -> tuple:
    world = workers(1)
    containers = world.process("worker-1/containers")
    config = ContainerConfig(command=("sh", "-c", script))
    sandboxes = [containers.make_sandbox(f"u{number}", f"default/p{number}") for number in range(count)]
    return world, containers, [containers.run(each.uid, "main", "busybox", 0, config) for each in sandboxes]


@pytest.mark.parametrize(
    "command",
    [
        f"echo $a | grep -E '[{'b' * 1_500}x]{{400}}y'",
        "echo $a | grep -E 'x{999}y'",
        "echo $a | sed -E 's/x{999}y//'",
        f"echo $a | awk '/{'x' * 999}./'",
        "[[ $a =~ x{999}y ]]",
        f"ls -{'a' * 30_000}",
        f"tr {'Ā-Ȁ' * 2_000} a",
        f"eval '{'a;' * 20_000}'",
    ],
    ids=lambda command: command[:24],
)
def test_a_command_that_costs_too_much_ends_and_the_script_goes_on(command):
    text, _ = run(f"{LONG}{command}; echo $?")

    assert text.endswith(f"{EXCEEDED}152\n")


@pytest.mark.parametrize(
    "script",
    [
        f"{LONG}while :; do echo $a | grep -E 'x{{999}}y'; done",
        f"{LONG}while :; do b=${{a%%*x*y}}; done",
        "seq 999999999999",
        "x = list(range(20000))\nwhile True: y = str(x)",
        "x = list(range(20000))\nwhile True: y = sum([x], [])",
        "while True:\n  print(1)",
    ],
    ids=lambda script: script[-24:],
)
def test_an_endless_loop_pays_for_the_size_of_its_values(script):
    before = meter.spent
    _, process = run(script, until=10)

    assert process.state == "running" and 50_000 < meter.spent - before < 300_000


@pytest.mark.parametrize(
    ("script", "text"),
    [
        ("i=0; while [ $i -lt 3000 ]; do i=$((i+1)); done; echo $i", "3000\n"),
        ("for i in $(seq 100000); do [ $i = 9 ] && break; done; echo $i", "9\n"),
        ("for i in {100000..1}; do break; done; echo $i", "100000\n"),
        ("seq 9000 > f; grep -cE '^[0-9]+0$' f; sed 's/.$/x/' f | awk '$1 ~ /^89.x/' | wc -l", "900\n100\n"),
        ("s = 0\nfor i in range(30000):\n  s += i\nprint(s)", "449985000\n"),
    ],
    ids=lambda text: text[:24],
)
def test_long_work_goes_on_in_later_events(script, text):
    assert run(script, until=600)[0] == text


def test_a_python_script_goes_on_in_a_restored_world():
    script = "for i in range(9):\n  if i < 2: continue\n  print(i)\n  time.sleep(1)\n  if i > 4: break"
    world, _, _ = run_command("python3", "-c", script, image="python", until=2)
    twin = pickle.loads(pickle.dumps(world))
    twin.run(seconds(60))

    assert printed(twin.process("worker-1/containers")) == "2\n3\n4\n5\n"


def test_the_endless_loops_of_a_machine_share_its_processor():
    world, _, _ = machine_with(6, ENDLESS)
    before = meter.spent
    world.run(START_TIME)
    assert meter.spent - before < EVENT_COST_MAX, "a command waits for all events of its instant"

    world.run(seconds(10))
    before = meter.spent
    world.run(seconds(40))

    assert 20 * SPEED < meter.spent - before < 40 * SPEED


def test_a_probe_passes_next_to_an_endless_loop_but_cannot_be_one():
    _, containers, process = run_command("sh", "-c", ENDLESS, until=3)
    sandbox = containers.sandboxes["u1"]

    def passes(*command: str) -> bool:
        probe = Probe("u1", "main", "liveness", command=command, timeout=seconds(1))
        return check(containers.programs, sandbox, process, probe)[0]

    assert passes("true")
    before = meter.spent
    assert not any(passes("sh", "-c", ENDLESS) for _ in range(20))
    assert meter.spent - before < EVENT_COST_MAX


@pytest.mark.parametrize(
    "keep", ['eval "$a$i=1"', 'eval "f$i() { echo $a; }"', "(set -- $(seq -s $a 25); sleep 9999) & sleep 9"]
)
def test_a_script_that_holds_too_much_is_killed_and_its_neighbour_is_not(keep):
    world, containers, (process,) = machine_with(1, f"{LONG}a=$a$a$a$a; while :; do i=$((i+1)); {keep}; done")
    sandbox = containers.make_sandbox("quiet", "default/quiet")
    quiet = containers.run(sandbox.uid, "main", "busybox", 0, ContainerConfig(command=("sleep", "9999")))
    while process.state == "running" and world.now < minutes(30):
        assert len(pickle.dumps(world)) < 2 * SCRIPTS_MEMORY_MAX
        world.run(world.now + seconds(60))

    assert (process.reason, process.exit_code, quiet.state) == ("OOMKilled", 137, "running")


def test_names_of_files_take_space_and_removing_them_frees_it():
    fill = f"n={'x' * 1_000}; for i in $(seq 900); do : > /$n$i; done; seq 15000 > /a; seq 15000 > /b"
    _, containers, _ = run_command("sh", "-c", f"({fill}); rm /a; seq 9000 > /c && echo free", until=600)

    assert printed(containers) == "seq: No space left on device\nfree\n"


def test_a_script_costs_the_same_when_its_code_is_cached():
    costs = []
    for _ in range(2):
        before = meter.spent
        parse("echo a script that no other test reads")
        costs.append(meter.spent - before)

    assert costs[0] == costs[1] > 0


@pytest.mark.parametrize(
    "script",
    [
        "exit --5",
        "printf %*d",
        f"printf %{'9' * 5_000}d 1",
        "sort -t '' -k1 /etc/hosts",
        f"mkdir -p {'a/' * 3_000}",
        f"if :; then :; {'elif :; then :; ' * 600}fi",
        "(sleep 1; echo ${a:?}) 2>&1 | true; sleep 2",
        "x=$(yes)",
        "a = []\nwhile len(str(a)) < 50: a = [a]\nprint('\\ud800')",
    ],
    ids=lambda script: script[:24],
)
def test_an_odd_script_ends(script):
    text, process = run(script)

    assert process.state == "exited" and text.encode() is not None


def test_pi_can_have_more_digits_than_python_prints():
    _, containers, _ = run_command("perl", "-e", "print bpi(4400)", image="perl")

    assert printed(containers).startswith("3.14159")


@pytest.mark.parametrize(
    ("script", "text"),
    [
        ("p=a/b/c.tar.gz; echo ${p#*/} ${p##*/} ${p%.*} ${p%%.*}", "b/c.tar.gz c.tar.gz a/b/c.tar a/b/c\n"),
        (
            "echo [z-a] [INFO-1]; case ']' in []x]) echo in;; esac; case b in [!a]) echo not;; esac",
            "[z-a] [INFO-1]\nin\nnot\n",
        ),
        (r"echo 'a+b *é' | sed 's/a+\(b\) \*\(.\)/\2\1/'; echo a/b | sed 's/\//|/'", "éb\na|b\n"),
        (r"echo Ab1 | grep -io 'a[[:alpha:]]\{1,2\}'; echo 'a{' | grep -E '*?a{|a{'", "Ab\na{\n"),
        ("seq 9 | grep -A1 -B1 -m2 '[34]' | xargs; seq 5 | sed '2d;4q' | xargs -n2", "2 3 4 5\n1 3\n4\n"),
        ("echo abcdef | cut -c5-,1-2,2-3", "abcef\n"),
    ],
)
def test_patterns_mean_what_they_mean_in_posix(script, text):
    assert run(script)[0] == text
