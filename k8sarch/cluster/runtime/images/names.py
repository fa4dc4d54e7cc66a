"""The names of images, and whether a registry has them.

Nobody can know which images exist in the world. Those of Docker Hub without a user name are a known list,
official images have versions, and some hosts are reserved for examples. A name in registry.k8s.io that only
resembles that of a component is a mistake. Any other name is assumed to exist.

Source: distribution/reference (normalization); containerd, core/remotes/docker (messages); Docker Hub's list
of official images; RFC 2606 (reserved names).
"""

import re
from difflib import get_close_matches
from hashlib import sha256
from typing import NamedTuple

from ..image import Image

OFFICIAL_LIST = """
adminer aerospike almalinux alpine alt amazoncorretto amazonlinux api-firewall arangodb archlinux backdrop
bash bonita buildpack-deps busybox caddy cassandra centos chronograf cirros clearlinux clefos clojure
composer convertigo couchbase couchdb crate dart debian docker drupal eclipse-mosquitto eclipse-temurin
eggdrop elasticsearch elixir emqx erlang fedora flink fluentd friendica gazebo gcc geonetwork ghost golang
gradle groovy haproxy haskell haxe hello-world hitch httpd hylang ibm-semeru-runtimes ibmjava influxdb irssi
java jetty joomla jruby julia kapacitor kibana kong krakend lightstreamer liquibase logstash mageia mariadb
matomo maven mediawiki memcached mongo mongo-express monica mysql nats nats-streaming neo4j neurodebian
nextcloud nginx node notary odoo open-liberty openjdk opensuse oraclelinux orientdb percona perl photon php
phpmyadmin plone postfixadmin postgres pypy python r-base rabbitmq rakudo-star redis redmine registry
rethinkdb rocket.chat rockylinux ros ruby rust sapmachine satosa silverpeas sl solr sonarqube spark spiped
storm swarm swift swipl teamspeak telegraf tomcat tomee traefik ubuntu unit varnish vault websphere-liberty
wordpress xwiki yourls znc zookeeper
"""
OFFICIAL = frozenset(OFFICIAL_LIST.split())
# what the tags of official images begin with, if not with a version
TAG_WORD_LIST = """
alpine apache bionic bookworm bullseye buster cli community current debian dev devel edge enterprise erbium
experimental fermium focal fpm gallium glibc hydrogen innovation iron jammy jdk jessie jod jre krypton
latest lts mainline management minimal musl nanoserver nightly noble oldstable oracle oracular otp perl
plucky questing rolling sid slim stable stretch testing trixie trusty ubi uclibc unprivileged unstable
windowsservercore xenial zts
"""
TAG_WORDS = frozenset(TAG_WORD_LIST.split())
VERSION = re.compile(r"v?\d+(\.\d+)*[a-z]*\d*$")
COMPONENT_TAGS = {
    **dict.fromkeys(
        ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "coredns/coredns"),
        r"v1\.[1-3]?[0-9]\.[12]?[0-9](-(alpha|beta|rc)\.[0-9])?",
    ),
    "etcd": r"v?3\.[0-7]\.[12]?[0-9](-[0-9])?",
}
RESERVED = re.compile(r"(^|\.)(invalid|example|test|example\.(com|net|org))(:\d+)?$")
PLACEHOLDER = re.compile(
    r"(^|[/_-])(no-such|not?-?exist|non-?exist|does-?nt?-?(not-?)?exist|invalid|my-?(\w+-)?project|your-)"
)


class Name(NamedTuple):
    """A reference with everything that the user may leave out: docker.io, library/nginx, latest."""

    host: str
    repository: str
    tag: str
    digest: str

    def __str__(self) -> str:
        tag = f":{self.tag}" if self.tag else ""
        return f"{self.host}/{self.repository}{tag}{self.digest and '@' + self.digest}"


def full_name(reference: str) -> Name:
    """Return the normalized name: docker.io/library/nginx:latest for nginx."""
    name, _, digest = reference.partition("@")
    head, slash, tail = name.rpartition("/")
    tail, _, tag = tail.partition(":")
    host, separator, rest = (head + slash + tail).partition("/")
    if not separator or not ("." in host or ":" in host or host == "localhost"):
        host, rest = "docker.io", head + slash + tail
    if host == "docker.io" and "/" not in rest:
        rest = f"library/{rest}"
    return Name(host, rest, tag or ("" if digest else "latest"), digest)


def image_id(reference: str) -> str:
    """Return the name and digest of an image, as containerd reports them. Without a registry, the digest is
    computed from the name."""
    name = full_name(reference)
    digest = name.digest or f"sha256:{sha256(str(name).encode()).hexdigest()}"
    return f"{name.host}/{name.repository}@{digest}"


def repository_of(reference: str) -> str:
    """Return the image name without registry, tag and digest.

    For example "nginx" for docker.io/library/nginx:1.27, and "shop/web" for shop/web:2.
    """
    return full_name(reference).repository.removeprefix("library/")


def why_absent(reference: str, image: Image | None) -> str:
    """Return the runtime's error if no registry has the image, or "". `image`: what is known about it."""
    name = full_name(reference)
    failed = f'failed to resolve reference "{name}": '
    if RESERVED.search(name.host):
        host = name.host.partition(":")[0]
        url = f"https://{name.host}/v2/{name.repository}/manifests/{name.tag or name.digest}"
        return f'{failed}failed to do request: Head "{url}": dial tcp: lookup {host}: no such host'
    short = name.repository.removeprefix("library/")
    is_official = name.host == "docker.io" and short in OFFICIAL
    if (image is None or short == "kubectl") and (
        (name.host == "docker.io" and short != name.repository and not is_official)
        or name.repository.startswith("shop/")  # only those of the sample application
        or PLACEHOLDER.search(name.repository)
    ):
        return (
            f"{failed}pull access denied, repository does not exist or may require authorization: "
            "server message: insufficient_scope: authorization failed"
        )
    if (
        is_missing_component(name, image)
        or PLACEHOLDER.search(name.tag)
        or ((is_official or (image is not None and image.newest)) and not has_tag(name.tag, image))
    ):
        return f"{failed}{name}: not found"
    return ""


def is_missing_component(name: Name, image: Image | None) -> bool:
    """Return whether a name in registry.k8s.io is a misspelt component, or one with a malformed tag."""
    if name.host != "registry.k8s.io":
        return False
    if name.repository in COMPONENT_TAGS:
        return bool(name.tag) and not re.fullmatch(COMPONENT_TAGS[name.repository], name.tag)
    return image is None and bool(get_close_matches(name.repository[:40], COMPONENT_TAGS, 1, 0.75))


def pull_error(reference: str, why: str) -> str:
    """Return the answer of containerd to a failed pull."""
    code = "NotFound" if why.endswith("not found") else "Unknown"
    return f'rpc error: code = {code} desc = failed to pull and unpack image "{full_name(reference)}": {why}'


def has_tag(tag: str, image: Image | None) -> bool:
    """Return whether an official image could have this tag: it begins with a version or a usual word."""
    first = re.split(r"[-_]", tag)[0]
    if tag and not VERSION.match(first) and first.rstrip("0123456789.") not in TAG_WORDS:
        return False
    number = re.match(r"v?(\d+)(?:\.(\d+))?", tag)
    if image is None or not image.newest or number is None:
        return True
    return all(int(part or 0) <= newest for part, newest in zip(number.groups(), image.newest, strict=False))
