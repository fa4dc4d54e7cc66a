"""Shares the computing time of the event loop among the people who cause work.

Time is charged to an account: the network of a visitor who is in no class, so that a new cookie brings no new
time, or else the sandbox. An account that has used up its budget waits. All visitors together have a budget,
too. Members of a class wait only for the budget of their own sandbox, whatever network they use.

Requests are always charged. The clocks have their own budget in each tick, so only their long steps are.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager, nullcontext
from uuid import UUID
from weakref import WeakValueDictionary

from k8sarch.sandbox.limits import Budget
from k8sarch.site.admission import Client, FairQueue, get_visitor_slowdown

LONG_SLICE = 0.05  # CPU seconds of a slice after which its sandbox rests: a single event can take that long
# Real seconds after a long slice in which no cluster computes. A request needs several loop iterations.
PAUSE_AFTER_LONG_SLICE = 0.02
# The part of a core for the requests and long slices of one account, and for those of all visitors who are
# in no class. Each may use CPU_BURST seconds at once.
CPU_SHARE = 0.25
VISITORS_CPU_SHARE = 0.5
CPU_BURST = 0.5

Account = str | UUID  # a network of visitors, or a sandbox of somebody else


def choose_account(client: Client, sandbox_id: UUID) -> Account:
    """Return who pays for what this client computes in the sandbox."""
    return client.name if client.is_visitor else sandbox_id


class CpuShares:
    """The budgets of all accounts. Times are in seconds; the real clock is `time.perf_counter`."""

    def __init__(self) -> None:
        self._budgets: dict[Account, Budget] = {}
        self._visitors = Budget(VISITORS_CPU_SHARE, CPU_BURST)
        self._locks: WeakValueDictionary[Account, asyncio.Lock] = WeakValueDictionary()  # those in use
        self._visitors_lock = asyncio.Lock()
        self._computed = 0.0  # real time of all steps since the event loop last read its sockets
        self._paused_until = 0.0

    def charge(self, account: Account, seconds: float) -> None:
        """Take CPU time from the budget of an account."""
        now = time.perf_counter()
        own = self._budgets.setdefault(account, Budget(CPU_SHARE, CPU_BURST))
        own.delay(now)  # refills it first
        own.spend(seconds)
        if isinstance(account, str):
            self._visitors.delay(now)
            self._visitors.spend(seconds * get_visitor_slowdown())

    def note_step(self, seconds: float) -> None:
        """Count the real time of a step. After a long one, or many in a row, all computing pauses."""
        self._computed += seconds
        if self._computed > LONG_SLICE:
            self._computed, self._paused_until = 0.0, time.perf_counter() + PAUSE_AFTER_LONG_SLICE

    @contextmanager
    def charging(self, account: Account) -> Iterator[None]:
        """Count the block as a step, and charge it. It must not wait for anything."""
        begun_at, begun = time.perf_counter(), time.thread_time()
        try:
            yield
        finally:
            self.note_step(time.perf_counter() - begun_at)
            self.charge(account, time.thread_time() - begun)

    def delay(self, account: Account) -> float:
        """Return how long the account has to wait."""
        own, common = self._delays(account)
        return max(own, common)

    def _delays(self, account: Account) -> tuple[float, float]:
        """Return how long it has to wait for its own budget, and for that of all visitors."""
        now, own = time.perf_counter(), self._budgets.get(account)
        return own.delay(now) if own else 0.0, self._visitors.delay(now) if isinstance(account, str) else 0.0

    def forget_idle(self) -> None:
        """Drop the budgets that are full again."""
        now = time.perf_counter()
        self._budgets = {
            account: budget for account, budget in self._budgets.items() if budget.delay(now) or budget.spent
        }

    async def pause(self) -> None:
        """Wait until the pause after a long step is over, if there is one. Compute right afterwards."""
        while (remaining := self._paused_until - time.perf_counter()) > 0:
            await asyncio.sleep(remaining)
        asyncio.get_running_loop().call_soon(self._begin_again)

    def _begin_again(self) -> None:
        self._computed = 0.0

    async def turn(self, account: Account) -> None:
        """Wait until the account may compute. Compute right afterwards. The requests of an account wait in
        order, and the networks of visitors take turns."""
        async with self._locks.setdefault(account, asyncio.Lock()):
            while True:
                if own := self._delays(account)[0]:
                    await asyncio.sleep(own)
                async with self._visitors_lock if isinstance(account, str) else nullcontext():
                    while common := self._delays(account)[1]:
                        await asyncio.sleep(common)
                    await self.pause()
                    if not self.delay(account):  # a clock may have used the budget in the meantime
                        return

    @asynccontextmanager
    async def computing(self, account: Account) -> AsyncIterator[None]:
        """Wait for the account's turn, and charge the block to it. The block must not wait for anything."""
        await self.turn(account)
        with self.charging(account):
            yield

    @asynccontextmanager
    async def slot(self, queue: FairQueue, client: Client) -> AsyncIterator[None]:
        """Hold a slot of `queue`. A visitor first waits, without the slot, until its network may compute."""
        while True:
            if client.is_visitor:
                await self.turn(client.name)
            async with queue.acquire(client):
                if not client.is_visitor or not self._delays(client.name)[0]:
                    yield
                    return
