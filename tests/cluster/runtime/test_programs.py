"""What runs in a container, and how it ends."""

import gc
import pickle

import pytest

from k8sarch.cluster.cni.names import Resolver
from k8sarch.cluster.kernel.clock import ms, seconds
from k8sarch.cluster.runtime.container_config import ContainerConfig, Mount
from k8sarch.cluster.runtime.images import image_named
from k8sarch.cluster.runtime.lookups import QUERIES, names_to_try
from k8sarch.cluster.runtime.programs import command_of
from tests.cluster.runtime.worlds import printed, run_command, run_pod


def test_sleep_as_first_process_ignores_sigterm():
    world, containers, process = run_command("sleep", "3600")
    containers.stop("u1", "main", seconds(30), "its pod was deleted")
    world.run(seconds(100))

    assert (process.exit_code, process.finished_at) == (137, seconds(90))


def test_a_shell_with_a_trap_ends_when_it_is_asked():
    script = "trap 'echo bye; exit 0' TERM; while true; do sleep 1; done"
    world, containers, process = run_command("sh", "-c", script)
    containers.stop("u1", "main", seconds(30), "its pod was deleted")
    world.run(seconds(62))

    assert (process.exit_code, printed(containers)) == (0, "bye\n")


def test_a_command_that_the_image_does_not_have_cannot_start():
    _, _, process = run_command("bash", "-c", "echo hi")

    assert (process.exit_code, process.reason) == (128, "StartError")
    assert 'exec: "bash": executable file not found in $PATH' in process.message


def test_a_container_that_needs_more_than_its_limit_is_killed():
    command = ("stress", "--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1")
    _, _, process = run_command(*command, image="polinux/stress", memory_limit=100 * 2**20)

    assert (process.exit_code, process.reason) == (137, "OOMKilled")


@pytest.mark.parametrize("script", ["echo why; exit 1", "echo log; echo why > /dev/termination-log"])
def test_a_termination_message_comes_from_its_file_or_from_the_log_of_a_failure(script):
    _, _, process = run_command("sh", "-c", script, logs_as_message=True)

    assert process.message == "why\n"


def test_a_host_path_outlives_its_pod():
    mount = Mount("/data", "host /data")
    world, containers, process = run_command("sh", "-c", "echo kept > /data/note", mounts=(mount,))
    containers.remove_sandbox("u1")
    containers.make_sandbox("u2", "default/other")
    config = process.config._replace(command=("sleep", "60"))
    containers.run("u2", "main", "busybox", 0, config)
    world.run(seconds(61))

    assert containers.exec("u2", "main", ("cat", "/data/note")).stdout == "kept\n"


def test_commands_in_a_running_container_share_its_files_and_take_their_time():
    _, containers, _ = run_command("sh", "-c", "echo kept > /tmp/note; sleep 3600")

    assert containers.exec("u1", "main", ("cat", "/tmp/note")).stdout == "kept\n"
    assert containers.exec("u1", "main", ("sleep", "5")).took == seconds(5)
    assert containers.exec("u1", "main", ("sh",), "cd /tmp\nls\n").stdout == "note\n"
    assert containers.exec("u1", "main", ("nosuch",)).exit_code == 126


def test_the_largest_file_can_be_read():
    mount = Mount("/data", "pod u1/data", (("big", "x" * 200_000),))
    _, containers, _ = run_command("sleep", "3600", mounts=(mount,))

    assert len(containers.exec("u1", "main", ("cat", "/data/big")).stdout) == 200_000


def test_database_clients_need_the_password_of_the_server():
    env = (("MYSQL_ROOT_PASSWORD", "secret"), ("MYSQL_DATABASE", "shop"))
    _, containers, _ = run_command(image="mysql:8", env=env)

    def asked(*words: str) -> str:
        output = containers.exec("u1", "main", ("mysql", *words))
        return output.stdout + output.stderr

    assert "shop\n" in asked("-psecret", "-e", "show databases")
    assert asked("-h", "127.0.0.1", "--password=secret", "-e", "SELECT 1") == "1\n1\n"
    assert "ERROR 1045 (28000)" in asked("-pwrong", "-e", "SELECT 1")
    assert "ERROR 2003 (HY000)" in asked("-h", "nowhere", "-psecret", "-e", "SELECT 1")


def test_redis_keeps_keys_and_the_configuration_that_it_started_with():
    mount = Mount("/config", "pod u1/config", (("redis.conf", "maxmemory 2mb\n"),))
    command = ("redis-server", "/config/redis.conf")
    _, containers, _ = run_command(*command, image="redis:8", mounts=(mount,))
    containers.update_files("u1", "pod u1/config", (("redis.conf", "maxmemory 9mb\n"),))

    def asked(*words: str) -> str:
        return containers.exec("u1", "main", ("redis-cli", *words)).stdout

    assert asked("ping") == "PONG\n"
    assert asked("CONFIG", "GET", "maxmemory") == "maxmemory\n2097152\n"
    assert [asked(*line.split()) for line in ("set a 1", "incr a", "get a")] == ["OK\n", "2\n", "2\n"]
    assert [asked(*line.split()) for line in ("rpush l x y", "lrange l 0 -1")] == ["2\n", "x\ny\n"]
    assert asked("append", "l", "z").startswith("WRONGTYPE") and asked("llen", "a").startswith("WRONGTYPE")
    assert asked("lrange", "l", "0", "-9") == "\n" and asked("no").startswith("ERR unknown command")
    assert asked("set", "x" * 60, "1") == "OK\n" and asked("keys", "*x" * 20 + "y") == "\n"


@pytest.mark.parametrize(
    "words", [("-s", "http://web"), ("curl", "-s", "http://web"), ("sh",), ("sleep", "9")]
)
def test_the_arguments_of_curls_image_can_name_a_command(words):
    command = command_of(image_named("curlimages/curl"), ContainerConfig(args=words))

    assert command == (("curl", *words) if words[0] == "-s" else words)


def test_a_web_server_serves_the_files_of_a_shared_volume():
    mount = Mount("/usr/share/nginx/html", "pod u1/content")
    world, containers, _ = run_command(image="nginx:1.27", mounts=(mount,))
    writer = ("sh", "-c", "echo hello > /content/index.html")
    config = run_command()[2].config._replace(command=writer, mounts=(Mount("/content", "pod u1/content"),))
    containers.run("u1", "writer", "busybox", 0, config)
    run_pod(world, "worker-2", "default/other", "busybox")
    world.run(seconds(61))

    ip = containers.sandboxes["u1"].ip
    assert containers.exec("u1", "main", ("curl", "-s", f"http://{ip}")).stdout == "hello\n"


def test_a_running_script_pickles_and_goes_on_alike():
    world, containers, _ = run_command("sh", "-c", "while true; do date; sleep 1; done | tee /tmp/log")
    twin = pickle.loads(pickle.dumps(world))
    for each in (world, twin):
        each.run(seconds(90))

    assert len(containers.log("u1", "main")) == 90
    assert twin.process("worker-1/containers").log("u1", "main") == containers.log("u1", "main")


@pytest.mark.parametrize("index, status", [("2", 1), ("3", 0)])
def test_a_short_python_script_decides_how_a_job_ends(index, status):
    script = 'import os, sys\nprint("hi")\nif int(os.environ.get("INDEX")) % 2 == 0:\n    sys.exit(1)\n'
    _, containers, process = run_command("python3", "-c", script, image="python", env=(("INDEX", index),))

    assert (printed(containers), process.exit_code) == ("hi\n", status)


@pytest.mark.parametrize("use", ["print(a)", "print(a == b)"])
def test_python_lists_that_grow_exponentially_end_the_script(use):
    """No signal interrupts Python while it compares or prints one."""
    script = f"a = [1]\nb = [1]\nfor i in range(20):\n    a = [a, a]\n    b = [b, b]\n{use}"
    _, containers, process = run_command("python3", "-c", script, image="python")

    assert (printed(containers), process.exit_code) == ("python3: CPU time limit exceeded\n", 152)


def test_the_log_of_a_finished_pod_stays():
    _, containers, _ = run_command("sh", "-c", "echo last; exit 1")
    containers.remove_sandbox("u1")

    assert printed(containers) == "last\n"


def test_what_scripts_keep_is_bounded():
    script = "x=y; while true; do x=$x$x; echo $x >> /tmp/$x; export A$RANDOM=$x; echo $x; done"
    world, _, _ = run_command("sh", "-c", f"{script} & {script} & while true; do {script}; done", until=200)

    assert len(pickle.dumps(world)) < 1_500_000


def test_ended_programs_leave_nothing_for_pythons_collector():
    world, containers, _ = run_command("sh", "-c", "sleep 90")
    containers.exec("u1", "main", ("ls",))
    gc.collect()
    gc.disable()
    try:
        world.run(seconds(200))
        world.machine("worker-1").power_off()

        assert gc.collect() == 0
    finally:
        gc.enable()


def test_greeter_needs_its_variable_and_reads_its_colour_from_a_file():
    _, containers, process = run_command(image="greeter:1")

    assert (process.exit_code, process.finished_at - process.started_at) == (1, seconds(2) + ms(20))
    assert printed(containers) == "starting\nGREETING is not set\n"

    mount = Mount("/etc/greeter", "pod u1/colour", (("colour", "blue"),))
    _, containers, _ = run_command(image="greeter:1", env=(("GREETING", "hello"),), mounts=(mount,))
    assert containers.exec("u1", "main", ("curl", "-s", "localhost:8080")).stdout == "hello, in blue\n"


def test_cache_grows_to_its_limit_unless_its_size_is_set():
    limit = 256 * 2**20
    _, containers, process = run_command(image="cache:1", memory_limit=limit)
    assert (process.reason, process.finished_at // seconds(1)) == ("OOMKilled", 25)

    _, containers, process = run_command(image="cache:1", memory_limit=limit, env=(("CACHE_SIZE", "200"),))
    assert process.attempt == 0 and 200 * 2**20 < containers.usage("u1", "main")[1] < limit


def test_the_kernel_kills_who_requested_least_when_the_machine_has_no_memory_left():
    world, containers, large = run_command(
        "stress", "--vm-bytes", "6G", image="polinux/stress", oom_score=100
    )
    config = large.config._replace(command=("stress", "--vm-bytes", "2G"), oom_score=999)
    small = containers.run("u1", "small", "polinux/stress", 0, config)
    world.run(seconds(62))

    assert (small.reason, small.exit_code, large.state) == ("OOMKilled", 137, "running")


@pytest.mark.parametrize("name, queries", [("pay.example.com", 8), ("Pay.example.com.", 2)])
def test_a_name_with_a_final_dot_is_looked_up_without_search_domains(name, queries):
    _, containers, process = run_command(image="coredns/coredns")
    sandbox, _ = containers.find("u1", "main")

    assert QUERIES * len(names_to_try(sandbox, process, name)) == queries


def test_names_come_from_the_hosts_file_and_the_pods_own_resolver():
    resolver = Resolver(("192.0.2.1",), ("example.com",), ("ndots:2",))
    _, containers, _ = run_command(
        "sh", "-c", "echo 10.1.2.3 foo.local >> /etc/hosts; sleep 99", resolver=resolver
    )

    def run(*words):
        return containers.exec("u1", "main", words).stdout

    assert run("cat", "/etc/resolv.conf") == "search example.com\nnameserver 192.0.2.1\noptions ndots:2\n"
    assert "10.1.2.3" in run("nslookup", "foo.local")
    assert "can't find" in run("nslookup", "kubernetes.default")


def test_a_key_of_redis_expires():
    world, containers, _ = run_command(image="redis:7", until=5)

    def asked(line: str) -> str:
        return containers.exec("u1", "main", ("redis-cli", *line.split())).stdout.strip()

    asked("set tea hot EX 10")
    world.run(seconds(9))
    assert [asked(line) for line in ("ttl tea", "get tea", "dbsize")] == ["6", "hot", "1"]
    world.run(seconds(16))
    assert [asked(line) for line in ("ttl tea", "get tea")] == ["-2", ""]


def test_a_python_script_that_is_not_simulated_says_so_and_lets_its_job_end():
    script = "class Tea: pass"
    _, containers, process = run_command("python3", "-c", script, image="python", runs_to_completion=True)

    assert (process.state, process.exit_code) == ("exited", 0)
    assert "needs more of Python than is simulated" in printed(containers)


def test_ps_says_that_it_cannot_show_the_processes_of_other_containers():
    _, containers, _ = run_command("ps", shares_processes=True)

    assert printed(containers).startswith("ps: a shared process namespace is not simulated")
