"""`kubectl cp`: copies files between the terminal's folder and a container, with the `tar` of the container.

Source: `k8s.io/kubectl/pkg/cmd/cp/cp.go`.
"""

import posixpath
from tarfile import HeaderError
from typing import NamedTuple

from ...api.document import Document, get
from ...api.pod_state import is_finished
from ...client.client import Reply
from ...kernel.files import FileFault, Files
from ...shell.commands.files import END_OF_ARCHIVE, pack_tar, unpack_tar
from ..parser import UsageError
from ..pod_verb import PodVerb

FILE_SPEC_ERROR = "error: filespec must match the canonical format: [[namespace/]pod:]file/path"


class FileSpec(NamedTuple):
    """A file or folder. `pod`: empty for one of the workstation."""

    namespace: str
    pod: str
    path: str


class Cp(PodVerb):
    """Copies files from or to a container."""

    usage = "kubectl cp FILE [NAMESPACE/]POD:FILE [-c CONTAINER]\nkubectl cp [NAMESPACE/]POD:FILE FILE"
    flags = ("container", "no-preserve", "retries")

    def check(self) -> None:
        if len(self.arguments.words) != 2:
            raise UsageError("error: source and destination are required")
        self.source, self.target_place = map(parse_file_spec, self.arguments.words)
        if self.source.pod and self.target_place.pod:
            raise UsageError("error: one of src or dest must be a local file specification")
        if not self.source.pod and not self.target_place.pod:
            raise UsageError("error: one of src or dest must be a remote file specification")
        if not self.source.path or not self.target_place.path:
            raise UsageError("error: filepath can not be empty")
        if not self.source.pod and not self.files.exists(self.local(self.source.path)):
            raise UsageError(f"error: {self.source.path} doesn't exist in local filesystem")
        remote = self.source if self.source.pod else self.target_place
        if remote.namespace:
            self.namespace = remote.namespace
        self.set_pod(remote.pod)

    @property
    def files(self) -> Files:
        """The files of the shell in which the command runs."""
        return self.terminal.files if self.run is None else self.run.tasks.files

    def local(self, name: str) -> str:
        """Return the absolute path of one of these files."""
        task = self.terminal.task if self.run is None else self.run.task
        return posixpath.normpath(posixpath.join(task.folder, name))

    def use(self, pod: Document) -> None:
        """Begin to copy."""
        if is_finished(pod):
            phase = get(pod, "status.phase")
            self.print_error(
                f"error: cannot exec into a container in a completed pod; current phase is {phase}"
            )
            return
        self.pod = pod["metadata"]["name"]
        self.container = self.arguments.flags.get("container") or self.choose_container(pod)
        if self.source.pod:
            self.exec(self.pod, self.container, ["tar", "cf", "-", self.source.path], self.packed)
        else:
            self.exec(self.pod, self.container, ["test", "-d", self.target_place.path], self.tested)

    def tested(self, reply: Reply, _: object) -> None:
        """Send the files. In a folder that exists, they keep their name."""
        if not reply.ok:
            self.print_exec_refusal(reply)
            self.request_done()
            return
        path, source = posixpath.normpath(self.target_place.path), self.local(self.source.path)
        if not reply.body["exitCode"]:
            path = posixpath.join(path, posixpath.basename(source))
        command = ["tar", "-xmf", "-"]
        if posixpath.dirname(path):
            command += ["-C", posixpath.dirname(path)]
        try:
            with self.printing():
                archive = pack_tar(self.files, source, posixpath.basename(path)) + END_OF_ARCHIVE
                self.exec(self.pod, self.container, command, self.print_result, archive)
        except FileFault as fault:  # another line has removed it meanwhile
            self.print_error(f"error: open {self.source.path}: {str(fault).lower()}")
        self.request_done()

    def packed(self, reply: Reply, _: object) -> None:
        """Write the files from the container."""
        if not reply.ok or reply.body["exitCode"]:
            self.print_result(reply, None)
            return
        if reply.body["stderr"]:
            self.output(reply.body["stderr"].removesuffix("\n"))
        try:
            with self.printing():
                self.unpack(reply.body["stdout"])
        except HeaderError:
            self.print_error("error: archive/tar: invalid tar header")
        except FileFault as fault:
            self.print_error(f"error: open {self.target_place.path}: {str(fault).lower()}")
        self.request_done()

    def unpack(self, archive: str) -> None:
        """Write the files of an archive. Raises FileFault."""
        prefix = posixpath.normpath(self.source.path.lstrip("/"))
        target = self.local(self.target_place.path)
        for name, content in unpack_tar(archive):
            path = posixpath.normpath(target + "/" + posixpath.normpath(name).removeprefix(prefix))
            self.files.make_directory(posixpath.dirname(path), True)
            if content is None:
                self.files.make_directory(path, True)
            else:
                self.files.write(path, content)


def parse_file_spec(word: str) -> FileSpec:
    """Parse `[[NAMESPACE/]POD:]PATH`. Raises UsageError."""
    pod, colon, path = word.partition(":")
    if not colon:
        return FileSpec("", "", word)
    namespace, _, name = pod.rpartition("/")
    if not name or "/" in namespace:
        raise UsageError(FILE_SPEC_ERROR)
    return FileSpec(namespace, name, path)
