"""What is known about images that tutorials and manifests use: one line for each.

Sizes are those of the compressed layers, rounded. Times are typical for a machine with an SSD.

Source: the images' Dockerfiles (ports, entrypoints, signals) and their output.
"""

from ...kernel.clock import Duration, ms, seconds
from ...shell.call import MARK
from ..image import MEBIBYTE, Image

QUICK, AT_ONCE, FAST = ms(500), ms(200), ms(1)

NGINX_PRINTS = (
    "/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration",
    "/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/",
    "/docker-entrypoint.sh: Configuration complete; ready for start up",
    'using the "epoll" event method',
    "start worker processes",
)


def server(
    name: str,
    megabytes: int,
    ports: tuple[int, ...],
    program: str = "",
    starts: Duration = QUICK,
    memory: int = 32,
    newest: tuple[int, ...] = (),
    prints: tuple[str, ...] = (),
    stops: Duration = AT_ONCE,
    serves: Duration = FAST,
    tools: str = "debian",
) -> Image:
    """Return an image whose program accepts requests until it is asked to stop. `memory`: in MiB."""
    return Image(
        name,
        size=megabytes * 1_000_000,
        starts=starts,
        serves=serves,
        stops=stops,
        ports=ports,
        program=program or name.rpartition("/")[2],
        prints=prints
        or (f"{MARK} {name} does not run here. We pretend that it listens on port {ports[0]}.",),
        memory=memory * MEBIBYTE,
        newest=newest,
        tools=tools,
    )


def shell(
    name: str,
    megabytes: int,
    program: str = "sh",
    newest: tuple[int, ...] = (),
    tools: str = "debian curl wget",
    is_fixed: bool = False,
    runs_tools: bool = False,
) -> Image:
    """Return an image that runs a shell or an interpreter. Without a terminal, that ends at once."""
    return Image(
        name,
        size=megabytes * 1_000_000,
        program=program,
        memory=MEBIBYTE,
        newest=newest,
        tools=tools,
        is_fixed=is_fixed,
        runs_tools=runs_tools,
    )


WELL_KNOWN: tuple[Image, ...] = (
    # web servers
    server(
        "httpd",
        58,
        (80,),
        memory=10,
        newest=(2, 6),
        prints=("AH00094: Command line: 'httpd -D FOREGROUND'",),
        tools="debian curl",
    ),
    server(
        "nginxinc/nginx-unprivileged",
        72,
        (8080,),
        "nginx",
        ms(200),
        8,
        prints=NGINX_PRINTS,
        tools="debian curl",
    ),
    server("nginx-slim", 72, (80,), "nginx", ms(200), 8, prints=NGINX_PRINTS, tools="debian curl"),
    server("nginxdemos/hello", 17, (80,), "nginx", ms(200), 8, prints=NGINX_PRINTS, tools="busybox"),
    server("caddy", 20, (80, 443), memory=20, newest=(2, 20), tools="busybox"),
    server("traefik", 45, (80, 8080), memory=40, newest=(3, 20), tools="busybox"),
    server("gateway-proxy", 30, (80,), memory=20, prints=("Waiting for requests",), tools=""),
    server("haproxy", 40, (80,), memory=20, newest=(3, 9)),
    server("tomcat", 180, (8080,), "catalina.sh", seconds(3), 180, newest=(11, 9)),
    server("wordpress", 240, (80,), "apache2-foreground", seconds(1), 60, newest=(7, 9)),
    server("ghost", 190, (2368,), "node", seconds(4), 150, newest=(6, 200)),
    server("jenkins/jenkins", 270, (8080, 50000), "jenkins.sh", seconds(15), 500),
    server("registry", 10, (5000,), memory=15, newest=(3, 9), tools="busybox"),
    # data stores
    server("redis", 46, (6379,), "redis-server", ms(300), 6, (8, 9), ("* Ready to accept connections tcp",)),
    server("valkey/valkey", 46, (6379,), "valkey-server", ms(300), 6),
    server("redis-follower", 46, (6379,), "redis-server", ms(300), 6),
    server(
        "postgres",
        155,
        (5432,),
        memory=30,
        newest=(19, 30),
        starts=seconds(2),
        prints=(
            "PostgreSQL init process complete; ready for start up.",
            "LOG:  database system is ready to accept connections",
        ),
    ),
    server(
        "mysql",
        230,
        (3306, 33060),
        "mysqld",
        seconds(8),
        380,
        (9, 9),
        ("[Server] /usr/sbin/mysqld: ready for connections.",),
        seconds(2),
    ),
    server(
        "mariadb",
        120,
        (3306,),
        "mariadbd",
        seconds(5),
        100,
        (12, 11),
        ("[Note] mariadbd: ready for connections.",),
        seconds(1),
    ),
    server(
        "mongo", 280, (27017,), "mongod", seconds(2), 120, (8, 9), ("Waiting for connections",), seconds(1)
    ),
    server("cassandra", 150, (9042, 7000, 7001, 7199), memory=1200, starts=seconds(25), newest=(5, 11)),
    server("google-samples/cassandra", 180, (9042, 7000, 7001, 7199), "cassandra", seconds(25), 1200),
    server("elasticsearch", 600, (9200, 9300), starts=seconds(20), memory=1200, newest=(9, 30)),
    server("influxdb", 120, (8086,), "influxd", seconds(1), 60, (3, 15)),
    server(
        "coredns/coredns",
        20,
        (53, 8080, 8181),
        "coredns",
        ms(200),
        20,
        prints=(".:53", "CoreDNS-1.14.6", "linux/amd64, go1.26.5, 424d125"),
        tools="",
    ),
    server("etcd", 60, (2379, 2380), memory=20, prints=("ready to serve client requests",), tools=""),
    server("kube-apiserver", 27, (6443,), memory=250, newest=(1, 37), tools=""),
    server("kube-controller-manager", 23, (10257,), memory=50, newest=(1, 37), tools=""),
    server("kube-scheduler", 17, (10259,), memory=20, newest=(1, 37), tools=""),
    server("kube-proxy", 26, (10256, 10249), memory=15, newest=(1, 37), tools=""),
    server("kindest/kindnetd", 44, (19080,), memory=10, tools=""),
    server("kubernetes-zookeeper", 120, (2181, 2888, 3888), "start-zookeeper", seconds(2), 100),
    server("zookeeper", 120, (2181, 2888, 3888), "zkServer.sh", seconds(2), 100, (3, 9)),
    server("memcached", 30, (11211,), memory=4, newest=(1, 9), tools="busybox"),
    server(
        "rabbitmq",
        110,
        (5672, 15672),
        "rabbitmq-server",
        seconds(8),
        130,
        (4, 13),
        ("Server startup complete",),
    ),
    server(
        "nats",
        8,
        (4222, 8222),
        "nats-server",
        ms(100),
        12,
        (2, 20),
        ("[INF] Server is ready",),
        tools="busybox",
    ),
    # observability
    server("prom/prometheus", 110, (9090,), memory=60, starts=seconds(1), tools="busybox"),
    server("prom/node-exporter", 12, (9100,), "node_exporter", ms(200), 12, tools="busybox"),
    server("grafana/grafana", 150, (3000,), "grafana", seconds(4), 90, tools="busybox"),
    server("fluentd", 16, (24224, 5140), memory=50, newest=(1, 30)),
    server("fluentd_elasticsearch/fluentd", 60, (24224,), "fluentd", memory=60),
    server("fluentd-gcp", 60, (24224,), "fluentd", memory=60),
    # samples of the Kubernetes documentation
    server(
        "google-samples/hello-app", 5, (8080,), prints=("Server listening on port 8080",), tools="busybox"
    ),
    server("google-samples/hello-go-gke", 5, (80,), "hello-go-gke", tools="busybox"),
    server("google-samples/hello-frontend", 72, (80,), "nginx", ms(200), 8, tools="debian curl"),
    server("google-samples/node-hello", 260, (8080,), "node", ms(500), 30, tools="debian curl"),
    server(
        "google-samples/kubernetes-bootcamp",
        80,
        (8080,),
        "node",
        ms(500),
        20,
        newest=(2, 9),
        prints=(
            "Kubernetes Bootcamp App Started At: 2024-01-01T00:00:00.000Z | Running On:  kubernetes-bootcamp",
        ),
        tools="debian curl",
    ),
    server("google-samples/gb-frontend", 150, (80,), "apache2-foreground", ms(800), 25, tools="debian curl"),
    server("google-samples/gb-redis-follower", 46, (6379,), "redis-server", ms(300), 6),
    server("hpa-example", 180, (80,), "apache2-foreground", ms(800), 12, serves=ms(70), tools="debian curl"),
    server("echoserver", 45, (8080, 8443), "nginx", ms(300), 8),
    server("e2e-test-images/echoserver", 45, (8080, 8443), "nginx", ms(300), 8),
    server(
        "e2e-test-images/agnhost",
        50,
        (80, 8080, 9376),
        "agnhost",
        ms(100),
        12,
        prints=("Started HTTP server on port 8080", "Started UDP server on port 8081"),
        tools="busybox bash curl dig",
    ),
    server("serve_hostname", 5, (9376,), tools=""),
    server("hashicorp/http-echo", 3, (5678,), prints=("[INFO] server is listening on :5678",), tools=""),
    server("traefik/whoami", 3, (80,), prints=("Starting up on port 80",), tools=""),
    server("containous/whoami", 3, (80,), prints=("Starting up on port 80",), tools=""),
    server("paulbouwer/hello-kubernetes", 50, (8080,), "node", ms(500), 30, tools="busybox"),
    server("kennethreitz/httpbin", 150, (80,), "gunicorn", seconds(1), 60),
    server("hello-world-nginx", 20, (80,), "nginx", ms(200), 8),
    # shells and interpreters
    shell("busybox", 2, newest=(1, 45), tools="busybox"),
    shell("busyboxplus", 5, tools="busybox curl"),
    shell("radial/busyboxplus", 5, tools="busybox curl"),
    shell("alpine", 4, newest=(3, 40), tools="busybox apk"),
    shell("ubuntu", 30, "bash", (30, 10), tools="debian"),
    shell("debian", 49, "bash", (14, 99), tools="debian"),
    shell("centos", 83, "bash", (8, 99), tools="debian yum dnf"),
    shell("fedora", 60, "bash", (50,), tools="debian yum dnf"),
    shell("rockylinux", 60, "bash", (10, 10), tools="debian yum dnf"),
    shell("bash", 7, "bash", (5, 9), tools="busybox bash"),
    shell("buildpack-deps", 320, "bash"),
    shell("python", 360, "python3", (3, 20)),
    shell("node", 390, "node", (30, 99)),
    shell("perl", 330, "perl", (5, 60)),
    shell("ruby", 350, "irb", (4, 9)),
    shell("php", 170, "php", (9, 9)),
    shell("golang", 290, "bash", (1, 40), "debian curl wget git go"),
    shell("openjdk", 230, "jshell", (30, 9)),
    shell("gcc", 500, "bash", (20, 9)),
    shell("curlimages/curl", 9, "curl", tools="busybox", is_fixed=True, runs_tools=True),
    shell("alpine/curl", 9, "curl", tools="busybox", is_fixed=True, runs_tools=True),
    shell("curlimages/curl-base", 9, "sh", tools="busybox curl"),
    shell("alpine/git", 25, "git", tools="busybox", is_fixed=True),
    shell("nicolaka/netshoot", 200, "zsh", tools="busybox bash network"),
    shell("dnsutils", 80, "sh", tools="debian network"),
    shell("e2e-test-images/jessie-dnsutils", 80, "sh", tools="debian network"),
    shell("polinux/stress", 4, "stress", tools="busybox bash"),
    shell("vish/stress", 2, "stress", tools="", is_fixed=True),
    shell("hello-world", 1, "hello", tools=""),
    shell("bitnami/kubectl", 80, "kubectl", tools="debian curl jq", is_fixed=True),
    shell("bitnamilegacy/kubectl", 80, "kubectl", tools="debian curl jq", is_fixed=True),
    shell("alpine/kubectl", 25, "kubectl", tools="busybox apk curl", is_fixed=True),
    shell("rancher/kubectl", 18, "kubectl", tools="", is_fixed=True),
    shell("kubectl", 18, "kubectl", tools="", is_fixed=True),
    shell("ingress-nginx/kube-webhook-certgen", 20, "kube-webhook-certgen", tools="", is_fixed=True),
    shell("google-samples/xtrabackup", 120, "bash", tools="debian curl mysql ncat xbstream xtrabackup"),
)
