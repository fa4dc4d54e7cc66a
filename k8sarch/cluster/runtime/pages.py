"""The HTTP responses of well-known images.

Simplified: only web servers for files and a few samples of the documentation respond according to the path.
"""

import posixpath
import re

from ..kernel.clock import seconds
from ..kernel.cost import charge_bytes
from ..kernel.files import Files
from ..shell.call import MARK
from .images.unknown import response_of
from .policy_server import RULES_FILE, answer_review, log_line
from .root_files import ROOTS
from .surroundings import Surroundings

ECHO = "\n\nHostname: {hostname}\n\nRequest Information:\n\tclient_address={client}\n\treal path={path}\n"
WHOAMI = "Hostname: {hostname}\nIP: 127.0.0.1\nIP: {ip}\nRemoteAddr: {client}:41234\nGET {path} HTTP/1.1\n"
SAMPLES = {
    "google-samples/hello-app": "Hello, world!\nVersion: {version}\nHostname: {hostname}\n",
    "google-samples/node-hello": "Hello Kubernetes!",
    "google-samples/hello-go-gke": '{{"message":"Hello"}}\n',
    "google-samples/hello-frontend": '{{"message":"Hello"}}\n',
    "google-samples/kubernetes-bootcamp": "Hello Kubernetes bootcamp! | Running on: {hostname} | v=1\n",
    "hpa-example": "OK!",
    "echoserver": ECHO,
    "e2e-test-images/echoserver": ECHO,
    "serve_hostname": "{hostname}",
    "e2e-test-images/agnhost": "{hostname}",
    "traefik/whoami": WHOAMI,
    "containous/whoami": WHOAMI,
}
# The programs of the sample application are healthy while the file MAINTENANCE is missing. For ALL_HEALTHY,
# they also ask the Service that they call.
HEALTHY, ALL_HEALTHY, MAINTENANCE = "/healthy", "/healthy/all", "/tmp/maintenance"
COLOUR_FILE = "/etc/greeter/colour"  # a file that the image greeter reads for each response


def page(
    surroundings: Surroundings, files: Files, root: str, path: str, client: str, content: str = ""
) -> tuple[int, str]:
    """Return the status and the body. `root`: the folder that the server was told to serve, or "".
    `content`: the body of the request."""
    image, config = surroundings.image, surroundings.process.config
    path = path.partition("?")[0]
    if not root and surroundings.process.nginx is not None:
        response = surroundings.process.nginx.respond(path)
        if not isinstance(response, str):
            return response
        root = response
    root = root or ("" if image.name in SAMPLES else ROOTS.get(image.program, ""))
    if root:
        answer = serve_file(files, posixpath.normpath(posixpath.join(root, path.lstrip("/"))), root)
        if answer[0] == 200 or image.is_known or surroundings.process.is_program:
            return answer
    if config.args[:1] == ("liveness",) and path == "/healthz":
        age = surroundings.containers.now - surroundings.process.started_at
        return (200, "ok") if age < seconds(10) else (500, f"error: {age / 1_000_000}")
    if content and image.name == "policy":
        rules = files.read(RULES_FILE) if files.is_file(RULES_FILE) else dict(config.env).get("RULES", "")
        answer = answer_review(content, rules)
        surroundings.log.write(surroundings.containers.now, log_line(content, *answer))
        return answer
    if not image.is_known and '"AdmissionReview"' in content[:100]:
        return answer_review(content, "")
    if image.program == "http-echo":
        arguments = " ".join((*config.command, *config.args))
        charge_bytes(len(arguments))
        text = re.search(r"-text[= ]\"?([^\"]*)", arguments)
        return 200, (text[1].strip() if text else "hello-world") + "\n"
    if image.name == "greeter":
        colour = files.read(COLOUR_FILE).strip() if files.is_file(COLOUR_FILE) else ""
        return 200, f"{dict(config.env).get('GREETING', '')}{colour and f', in {colour}'}\n"
    if path in (HEALTHY, ALL_HEALTHY) and files.is_file(MAINTENANCE):
        return 503, "in maintenance\n"
    if path == "/ready" and not surroundings.process.is_synced:
        return 503, "kubernetes"
    if image.name == "k8sarch" and path == "/readyz" and surroundings.process.is_stopping:
        return 503, "leaving\n"
    if not image.is_known:
        return 200, response_of(image)
    if image.name not in SAMPLES and image.program not in ("", "cache", "coredns", "k8sarch"):
        return 200, f"{MARK} {image.program} does not run here. This line stands for its response.\n"
    template = SAMPLES.get(image.name, "OK\n")
    return 200, template.format(
        hostname=surroundings.hostname,
        ip=surroundings.ip,
        client=client,
        path=path,
        version=surroundings.version,
    )


def serve_file(files: Files, path: str, root: str) -> tuple[int, str]:
    """Return the status and the body for a file below `root`."""
    if files.is_directory(path) and files.is_file(posixpath.join(path, "index.html")):
        path = posixpath.join(path, "index.html")
    if files.is_file(path) and path.startswith(root):
        return 200, files.read(path)
    status, reason = (403, "Forbidden") if files.is_directory(path) else (404, "Not Found")
    return status, f"<html><head><title>{status} {reason}</title></head></html>\n"
