"""`kubectl exec` and `kubectl attach`: WebSockets that carry a command's input and output.

Each frame begins with the number of its channel. The last one says how the command ended, on the channel
ERROR. kubectl opens a WebSocket first. If it is refused, kubectl repeats the request for the older SPDY, and
prints the Status that answers it: so errors before the start of a command are given there.

The cluster runs a command at once, to its end or until it waits for input. A shell on a terminal runs line by
line, and supports only the keys that are needed to type a line.
Source: apimachinery `pkg/util/remotecommand/constants.go`, apiserver
`pkg/util/proxy/websocket.go`, client-go `tools/remotecommand/websocket.go`.
"""

import asyncio
import shlex
from codecs import getincrementaldecoder
from collections.abc import AsyncIterator
from typing import Protocol
from urllib.parse import parse_qs, urlencode

import orjson

from k8sarch.cluster import BadRequest, Document, RequestEntityTooLarge, StatusError
from k8sarch.site.asgi_types import Receive, Scope, Send

STDIN, STDOUT, STDERR, ERROR = 0, 1, 2, 3
CLOSE = 255  # followed by the number of the channel that ends
PROTOCOLS = ("v5.channel.k8s.io", "v4.channel.k8s.io")
SHELLS = ("sh", "bash", "ash", "zsh")
INPUT_BYTES_MAX = 128 * 1024  # of one command
LINE_LETTERS_MAX = 4_096
LETTERS_A_TURN = 200  # of pasted text, before other clients are served
MESSAGE_BYTES = 32 * 1024  # as io.Copy reads; some clients refuse more than 64 KiB
PROMPT = "# "
INTERRUPT, END, RUBOUTS, RETURNS = "\x03", "\x04", "\x08\x7f", "\r\n"


class Api(Protocol):
    """Sends requests to the API of a cluster. Both methods raise StatusError."""

    async def ask(self, method: str, target: str, body: Document | None) -> tuple[int, Document]:
        """Return the status code and the body of the response."""

    def follow(self, target: str) -> AsyncIterator[str]:
        """Yield a log as it grows."""


class Socket:
    """One open WebSocket of a client."""

    def __init__(self, scope: Scope, receive: Receive, send: Send, gateway: Api, who: str) -> None:
        self.path = scope["path"]
        self.options = parse_qs(scope["query_string"].decode("ascii", "replace"), keep_blank_values=True)
        self._offered = scope.get("subprotocols", ())
        self.receive, self.send, self.gateway = receive, send, gateway
        self.who = who  # the client's identity, as query parameters

    def is_on(self, option: str) -> bool:
        return self.options.get(option, ["0"])[-1].lower() not in ("", "0", "false")

    async def run(self, command: list[str], stdin: str = "", **more: str) -> tuple[int, Document]:
        """Run a command in the container. Without a command, check whether the container runs. `more`: see
        `RunCommand`."""
        asked = {key: self.options[key][-1:] for key in ("container",) if key in self.options}
        query = urlencode({**asked, "command": command}, doseq=True)
        return await self.gateway.ask("GET", f"{self.path}?{query}&{self.who}", {"stdin": stdin, **more})

    async def serve(self) -> None:
        """Accept the connection, run the command, and report how it ended."""
        protocol = next((each for each in PROTOCOLS if each in self._offered), None)
        code, state = await self.run([]) if protocol else (400, {})
        if code != 200:
            await self.send({"type": "websocket.close"})
            return
        await self.send({"type": "websocket.accept", "subprotocol": protocol})
        command = self.options.get("command", [])
        is_shell = len(command) == 1 and command[0].rpartition("/")[2] in SHELLS
        # Clients of version 4 cannot end their input: a shell gets it line by line.
        is_by_line = self.is_on("stdin") and (self.is_on("tty") or protocol == PROTOCOLS[1])
        try:
            if self.path.endswith("/attach"):
                status = await self.attach(has_shell=bool(state.get("waitsForLines")) and self.is_on("stdin"))
            elif is_by_line and is_shell:
                status = await Shell(self, command[0]).serve()
            else:
                status = await self._run_once(command, has_input=self.is_on("stdin") and not is_by_line)
        except Gone:
            return
        except StatusError as error:
            status = error.status()
        await self.write(ERROR, orjson.dumps(status))
        await self.send({"type": "websocket.close", "code": 1000})

    async def attach(self, *, has_shell: bool) -> Document:
        """Attach to the main process of the container. A shell reads lines; other programs only print."""
        if has_shell:
            status = await Shell(self, "sh").serve()
            await self.run([], f"exit {_exit_code_of(status)}\n")
            return status
        printing = asyncio.ensure_future(self._print_log())
        leaving = asyncio.ensure_future(self._until_gone())
        try:
            await asyncio.wait((printing, leaving), return_when=asyncio.FIRST_COMPLETED)
            if not printing.done():
                raise Gone
            printing.result()
            return ended(0)
        finally:
            printing.cancel()
            leaving.cancel()

    async def _print_log(self) -> None:
        """Send what the container prints, from its first line on."""
        asked = urlencode({"follow": "true", "container": self.options.get("container", [""])[-1]})
        async for text in self.gateway.follow(f"{self.path.removesuffix('attach')}log?{asked}&{self.who}"):
            await self.show(text)

    async def _until_gone(self) -> None:
        """Return when the client has disconnected."""
        while (await self.receive())["type"] != "websocket.disconnect":
            pass

    async def _run_once(self, command: list[str], *, has_input: bool) -> Document:
        """Run a command, pass on its input and output, and return how it ended.

        Raises Gone, BadRequest or RequestEntityTooLarge.
        """
        decoder, size, task, text = getincrementaldecoder("utf-8")(), 0, "", ""
        while True:
            code, result = await self.run(command, text, isOpen="yes" * has_input, task=task)
            if code != 200:
                return {"status": "Failure", "message": result.get("text") or result.get("message", "")}
            await self.show(result["stdout"], STDOUT)
            await self.show(result["stderr"], STDERR)
            if not result.get("waits"):
                return ended(result["exitCode"])
            task = str(result["waits"])
            try:
                part = await self.read()
                text = decoder.decode(part or b"", final=part is None)
            except (Gone, UnicodeDecodeError) as error:
                await self.run(command, task=task)  # ends its input
                if isinstance(error, Gone):
                    raise
                raise BadRequest("the simulated containers have only files with text") from error
            has_input, size = part is not None, size + len(part or b"")
            if size > INPUT_BYTES_MAX:
                await self.run(command, task=task)
                raise RequestEntityTooLarge(f"the input of a command is limited to {INPUT_BYTES_MAX} bytes")

    async def show(self, text: str, channel: int = STDOUT) -> None:
        """Send output. A terminal has one channel, and needs a carriage return in each line."""
        if self.is_on("tty"):
            text, channel = text.replace("\n", "\r\n"), STDOUT
        if text:
            await self.write(channel, text.encode())

    async def write(self, channel: int, content: bytes) -> None:
        await send_on_channel(self.send, channel, content)

    async def read(self) -> bytes | None:
        """The next part of the standard input; None at its end. Raises Gone."""
        while True:
            message = await self.receive()
            if message["type"] == "websocket.disconnect":
                raise Gone
            frame = message.get("bytes") or (message.get("text") or "").encode()
            if frame[:1] == bytes((STDIN,)):
                return frame[1:]
            if frame == bytes((CLOSE, STDIN)):
                return None


async def send_on_channel(send: Send, channel: int, content: bytes) -> None:
    """Send something on a channel, in messages that every client accepts."""
    for start in range(0, len(content), MESSAGE_BYTES):
        await send(
            {"type": "websocket.send", "bytes": bytes((channel,)) + content[start : start + MESSAGE_BYTES]}
        )


class Gone(Exception):
    """The client has disconnected."""


class Shell:
    """A shell that gets its lines one by one. It remembers its directory between them."""

    def __init__(self, socket: Socket, program: str) -> None:
        self.socket = socket
        self.program = program
        self._directory = ""
        self.line = ""
        self.exit_code = 0

    async def serve(self) -> Document:
        """Run lines until the user leaves. Returns how the shell ended."""
        await self.echo(PROMPT)
        while (part := await self.socket.read()) is not None:
            if part.startswith(b"\x1b"):  # an arrow key
                continue
            for place, letter in enumerate(part.decode("utf-8", "replace"), 1):
                if place % LETTERS_A_TURN == 0:
                    await asyncio.sleep(0)
                if await self.typed(letter):
                    return ended(self.exit_code)
        return ended(self.exit_code)

    async def echo(self, text: str) -> None:
        """Echo what the user types, on a terminal."""
        if self.socket.is_on("tty"):
            await self.socket.write(STDOUT, text.encode())

    async def typed(self, letter: str) -> bool:
        """Handle one letter. Returns whether it ended the shell."""
        if letter in RETURNS:
            await self.echo("\r\n")
            line, self.line = self.line.strip(), ""
            if line == "exit" or line.startswith("exit "):
                code = line.removeprefix("exit").strip()
                self.exit_code = int(code[-8:]) % 256 if code.isascii() and code.isdigit() else self.exit_code
                return True
            if line:
                await self.run(line)
            await self.echo(PROMPT)
        elif letter == END:
            return not self.line
        elif letter == INTERRUPT:
            self.line = ""
            await self.echo(f"^C\r\n{PROMPT}")
        elif letter in RUBOUTS:
            if self.line:
                self.line = self.line[:-1]
                await self.echo("\b \b")
        elif letter.isprintable() and len(self.line) < LINE_LETTERS_MAX:
            self.line += letter
            await self.echo(letter)
        return False

    async def run(self, line: str) -> None:
        """Run one line in the directory of the shell."""
        is_move = line == "cd" or line.startswith("cd ")
        start = f"cd {shlex.quote(self._directory)} && " if self._directory else ""
        code, result = await self.socket.run([self.program, "-c", start + line + " && pwd" * is_move])
        if code != 200:
            raise Gone
        output, self.exit_code = result["stdout"], result["exitCode"]
        if is_move and not self.exit_code:
            self._directory, output = output.strip(), ""
        await self.socket.show(output)
        await self.socket.show(result["stderr"], STDERR)


def _exit_code_of(status: Document) -> int:
    """The exit code in the Status of a command."""
    causes = status.get("details", {}).get("causes", [])
    return int(causes[0]["message"]) if causes else 0


def ended(exit_code: int) -> Document:
    """The Status of a command that ended."""
    if not exit_code:
        return {"metadata": {}, "status": "Success"}
    return {
        "metadata": {},
        "status": "Failure",
        "message": f"command terminated with non-zero exit code: exit status {exit_code}",
        "reason": "NonZeroExitCode",
        "details": {"causes": [{"reason": "ExitCode", "message": str(exit_code)}]},
    }
