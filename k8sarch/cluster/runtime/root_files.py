"""The files of an image."""

from ..cni.names import cluster_resolver
from .container_config import ContainerConfig
from .image import Image
from .nginx import TEMP_PATH_KINDS, UNPRIVILEGED

FOLDERS = (
    "bin", "dev", "etc", "home", "lib", "mnt", "opt", "proc", "root", "run", "sbin", "srv", "sys", "tmp",
    "usr/bin", "usr/local/bin", "var/log", "var/run",
)  # fmt: skip
WELCOME = """<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, the nginx web server is successfully installed and
working. Further configuration is required.</p>
</body>
</html>
"""
NGINX_CONF = """user  nginx;
worker_processes  auto;
events {
    worker_connections  1024;
}
http {
    include /etc/nginx/conf.d/*.conf;
}
"""
DEFAULT_CONF = """server {
    listen       80;
    server_name  localhost;
    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }
}
"""
ROOTS = {
    "nginx": "/usr/share/nginx/html",
    "httpd": "/usr/local/apache2/htdocs",
}  # of web servers
PROGRAM_FILES: dict[str, dict[str, str | None]] = {
    "nginx": {
        **{
            f"etc/nginx/{name}": ""
            for name in ("mime.types", "fastcgi_params", "scgi_params", "uwsgi_params")
        },
        "usr/share/nginx/html/index.html": WELCOME,
        "etc/nginx/nginx.conf": NGINX_CONF,
        "etc/nginx/conf.d/default.conf": DEFAULT_CONF,
        "var/log/nginx": None,
    },
    "httpd": {"usr/local/apache2/htdocs/index.html": "<html><body><h1>It works!</h1></body></html>\n"},
}
TEMPORARY_PATHS = "".join(
    f"    {kind}_temp_path /tmp/{kind.removesuffix('_body')}_temp;\n" for kind in TEMP_PATH_KINDS
)
UNPRIVILEGED_FILES = {
    "etc/nginx/nginx.conf": NGINX_CONF.replace("user  nginx", "pid /tmp/nginx.pid").replace(
        "http {\n", f"http {{\n{TEMPORARY_PATHS}"
    ),
    "etc/nginx/conf.d/default.conf": DEFAULT_CONF.replace("80", "8080"),
}


def files_of_image(image: Image, config: ContainerConfig, pod: str, ip: str) -> dict[str, str | None]:
    """Return the files by relative path; None for a directory. `pod`: namespace and name."""
    namespace, _, name = pod.partition("/")
    hostname = config.hostname or name
    return {
        **dict.fromkeys(FOLDERS),
        "etc/hostname": f"{hostname}\n",
        "etc/hosts": f"127.0.0.1\tlocalhost\n{ip}\t{hostname}\n",
        "etc/resolv.conf": (config.resolver or cluster_resolver(namespace)).text(),
        "etc/os-release": system_of(image),
        "etc/passwd": "root:x:0:0:root:/root:/bin/sh\n",
        **PROGRAM_FILES.get(image.program, {}),
        **(UNPRIVILEGED_FILES if image.name == UNPRIVILEGED else {}),
    }


def system_of(image: Image) -> str:
    """The file /etc/os-release: the distribution on which the image is built."""
    name, version = image.name, ""
    if "apk" in image.tools.split() or image.name == "alpine":
        name, version = "Alpine Linux", "3.22"
    elif image.name == "ubuntu":
        name, version = "Ubuntu", "24.04"
    elif "debian" in image.tools.split():
        name, version = "Debian GNU/Linux", "12"
    identity = f'ID={name.lower().split()[0]}\nVERSION_ID="{version}"\n' if version else ""
    return f'PRETTY_NAME="{f"{name} {version}".strip()}"\nNAME="{name}"\n{identity}'
