"""Six attacks by visitors at once, for `bench exam`: `python -m tests.bench.attacks URL`.

It prints "ready" when all have begun, repeats them until its input ends, and then prints their outcomes. The
site must listen on the loopback interface of Linux, whose addresses stand for different networks.
"""

import asyncio
import sys
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from itertools import cycle
from typing import Any
from uuid import uuid4

import aiohttp

from courses.rehearsal.browser import TOKEN
from k8sarch.cluster import ClusterSpec, Tape, minutes
from k8sarch.site.open_files import allow_open_files

CLASS_ADDRESS = "127.0.0.1"
EMBED_ADDRESSES = [f"127.0.{number}.1" for number in range(1, 5)]
EMBEDS_PER_NETWORK = 5
FLOOD_SIZE = 300  # requests at once
MOMENTS = 8  # each has to be replayed and recorded
DELETED_AT_ONCE = 60
RETRY_SECONDS = 1.0
PANIC = "sleep 1; openssl req -x509 -subj /CN=a -days -99999"
LONG_TAPE = Tape(ClusterSpec(seed=7), end=minutes(30))
LARGE_TAPE = Tape(ClusterSpec(seed=7), lines=((0, f'shell "#{"x" * 63_000}"'),) * 16)
FAILURES = (aiohttp.ClientError, OSError)


def open_browser(url: str, address: str) -> aiohttp.ClientSession:
    """Return a client with its own cookies, which connects from `address`."""
    return aiohttp.ClientSession(
        url,
        connector=aiohttp.TCPConnector(limit=0, local_addr=(address, 0)),
        cookie_jar=aiohttp.CookieJar(unsafe=True),
        headers={"Origin": url},
        raise_for_status=True,
    )


async def fetch(browser: aiohttp.ClientSession, path: str) -> bytes:
    return await (await browser.get(path)).read()


async def fetch_token(browser: aiohttp.ClientSession) -> dict[str, str]:
    return {"csrfmiddlewaretoken": TOKEN.findall(await fetch(browser, "/sandboxes/"))[0].decode()}


async def ask(socket: aiohttp.ClientWebSocketResponse, kind: str, **request: object) -> dict[str, Any]:
    """Send a request, and return the next message of that kind. Raises ConnectionError."""
    await socket.send_json(request)
    async for received in socket:
        message = received.json()
        if message["kind"] == kind:
            return message
        if message["kind"] in ("error", "queue"):
            raise ConnectionError(message)
    raise ConnectionError


async def upload(browser: aiohttp.ClientSession, tape: Tape) -> str:
    """Upload a tape, and return the path of the page that follows."""
    form = aiohttp.FormData({**await fetch_token(browser), "title": "tape"})
    form.add_field("file", "".join(tape.text_lines()), filename="tape.txt")
    async with browser.post("/sandboxes/bring/", data=form) as response:
        return response.url.path


async def share_moments(url: str) -> list[str]:
    """Return the tokens of some moments of a cluster that has run for half an hour."""
    async with open_browser(url, "127.0.9.1") as browser:
        path = await upload(browser, LONG_TAPE)
        while "playing" in path:
            await asyncio.sleep(RETRY_SECONDS)
            async with browser.get(path) as response:
                path = response.url.path
        tokens = []
        for _ in range(MOMENTS):
            async with browser.ws_connect(f"/ws{path}") as socket:
                await ask(socket, "projection", do="hello")
                await socket.send_json({"do": "play"})
                await ask(socket, "printed", do="kubectl", line="sleep 1")
                tokens.append((await ask(socket, "moment", do="moment"))["url"].split("/")[2])
        return tokens


class Attacks:
    """Each attack is a method that makes one attempt, and raises one of FAILURES if it is refused."""

    def __init__(self, url: str, tokens: list[str], flood: aiohttp.ClientSession) -> None:
        self.url = url
        self.tokens = cycle(tokens)
        self.flood = flood
        self.outcomes: Counter[str] = Counter()

    async def open_embed(self, address: str) -> None:
        path = f"/ws/embeds/{uuid4()}/{next(self.tokens)}/"
        async with open_browser(self.url, address) as browser, browser.ws_connect(path) as socket:
            await ask(socket, "projection", do="hello")

    async def request_recording(self) -> None:
        await fetch(self.flood, f"/moments/{next(self.tokens)}/embed/recording/")

    async def request_page(self) -> None:
        await fetch(self.flood, "/not-simulated/")

    async def run_openssl(self) -> None:
        async with open_browser(self.url, "127.0.5.1") as browser, browser.ws_connect("/ws/home/") as socket:
            await ask(socket, "projection", do="hello")
            await socket.send_json({"do": "play"})
            while True:
                await ask(socket, "printed", do="kubectl", line=PANIC)
                self.outcomes["openssl: served"] += 1

    async def open_and_delete(self, barrier: asyncio.Barrier) -> None:
        """Open the home cluster under a new cookie, and delete it when all others have opened theirs."""
        async with open_browser(self.url, "127.0.6.1") as browser:
            sandbox_id = token = None
            while sandbox_id is None:
                with suppress(*FAILURES):
                    token = token or await fetch_token(browser)
                    await fetch(browser, "/")
                    async with browser.ws_connect("/ws/home/") as socket:
                        sandbox_id = (await ask(socket, "projection", do="hello"))["sandbox"]
                await asyncio.sleep(RETRY_SECONDS)
            await barrier.wait()
            await browser.post(f"/sandboxes/{sandbox_id}/delete/", data=token, allow_redirects=False)

    async def upload_large_tape(self) -> None:
        async with open_browser(self.url, "127.0.7.1") as browser:
            await upload(browser, LARGE_TAPE)

    async def repeat(self, name: str, attempt: Callable[[], Awaitable[None]]) -> None:
        while True:
            try:
                await attempt()
                self.outcomes[f"{name}: served"] += 1
            except FAILURES as error:
                self.outcomes[f"{name}: {getattr(error, 'status', 'refused')}"] += 1
                await asyncio.sleep(RETRY_SECONDS)


async def main(url: str) -> None:
    allow_open_files(4 * FLOOD_SIZE)
    tokens = await share_moments(url)
    async with open_browser(url, CLASS_ADDRESS) as flood, asyncio.TaskGroup() as group:
        attacks = Attacks(url, tokens, flood)
        tasks = []

        def start(name: str, attempt: Callable[[], Awaitable[None]], count: int = 1) -> None:
            tasks.extend(group.create_task(attacks.repeat(name, attempt)) for _ in range(count))

        # The first clusters are opened beforehand, so that their deletion falls into the exam.
        barrier = asyncio.Barrier(DELETED_AT_ONCE + 1)
        start("deletions", partial(attacks.open_and_delete, barrier), DELETED_AT_ONCE)
        while barrier.n_waiting < DELETED_AT_ONCE:
            await asyncio.sleep(RETRY_SECONDS)
        start("deletions", partial(attacks.open_and_delete, barrier))
        for address in EMBED_ADDRESSES:
            start("embeds", partial(attacks.open_embed, address), EMBEDS_PER_NETWORK)
        start("openssl", attacks.run_openssl)
        start("uploads", attacks.upload_large_tape)
        start("recordings", attacks.request_recording, FLOOD_SIZE)
        start("pages", attacks.request_page, FLOOD_SIZE)
        print("ready", flush=True)
        await asyncio.to_thread(sys.stdin.read)
        for task in tasks:
            task.cancel()
    print(", ".join(f"{outcome} ({count})" for outcome, count in sorted(attacks.outcomes.items())))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
