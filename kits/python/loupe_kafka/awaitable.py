"""Turns a blocking call of the control port into a coroutine that can be cancelled."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Callable, Coroutine
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from contextvars import ContextVar, copy_context
from functools import wraps
from typing import Any

# In the thread of an awaited call, this future is done once the coroutine has ended.
_ENDED: ContextVar[Future[None]] = ContextVar("loupe_call_ended")


def awaitable[**Parameters, Result](
    blocking: Callable[Parameters, Result],
) -> Callable[Parameters, Coroutine[Any, Any, Result]]:
    """Runs `blocking` in a thread. It must pass each socket on which it waits to `disconnect_on_cancel`."""

    @wraps(blocking)
    async def run(*args: Parameters.args, **kwargs: Parameters.kwargs) -> Result:
        __tracebackhide__ = True
        ended: Future[None] = Future()
        context = copy_context()
        context.run(_ENDED.set, ended)
        # Waits could occupy all threads of the loop's own executor, which the application needs to resolve host names.
        executor = ThreadPoolExecutor(1, "loupe-call")
        try:
            return await asyncio.wrap_future(executor.submit(lambda: context.run(blocking, *args, **kwargs)))
        finally:
            ended.set_result(None)
            executor.shutdown(wait=False)

    return run


def disconnect_on_cancel(connection: socket.socket) -> None:
    """A disconnection ends the thread of a cancelled call, and the wait in the cluster."""

    def disconnect(_: object) -> None:
        with suppress(OSError):  # a completed call has closed its socket
            connection.shutdown(socket.SHUT_RDWR)

    if ended := _ENDED.get(None):
        ended.add_done_callback(disconnect)


def is_on_event_loop() -> bool:
    """True if a blocking call in this thread stops an event loop."""
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True
