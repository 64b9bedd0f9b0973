"""Tests of the pytest kit's coroutines. They run in a copy of `kits/examples/asyncio`."""

import asyncio
import threading

import pytest
from loupe_kafka import LoupeError


def count_call_threads():
    return sum(thread.name.startswith("loupe-call") for thread in threading.enumerate())


async def wait_for_call_threads(count):
    async with asyncio.timeout(20):
        while count_call_threads() != count:
            await asyncio.sleep(0.01)


async def test_application_runs_during_each_wait(loupe, application):
    await loupe.wait_until_assigned_async("billing")
    # The blocking `produce` gives the application no turn, so it can work only during the wait that follows.
    loupe.produce("orders", "lamp", key="1")
    await loupe.wait_until_caught_up_async("billing")
    assert len(await loupe.records_async("invoices")) == 1
    loupe.produce("orders", "desk", key="2")
    assert len(await loupe.wait_for_records_async("invoices", 2)) == 2


async def test_loop_runs_during_an_audit(loupe):
    loupe.produce("orders", {"id": 1})
    asyncio.get_running_loop().call_soon(loupe.produce, "invoices", {"id": 1})
    assert (await loupe.audit_async("orders", "invoices", match="id"))["summary"] == "1 once."


async def test_many_waits_leave_the_default_executor_free_and_end_when_cancelled(loupe):
    waits = [asyncio.create_task(loupe.wait_for_records_async("invoices", timeout=600)) for _ in range(40)]
    await wait_for_call_threads(40)
    async with asyncio.timeout(20):
        await asyncio.get_running_loop().getaddrinfo("localhost", 0)
    for wait in waits:
        wait.cancel()
    await asyncio.wait(waits)
    assert all(wait.cancelled() for wait in waits)
    await wait_for_call_threads(0)


@pytest.mark.parametrize("seconds", [0, 0.5])
async def test_timeout_of_asyncio_ends_a_wait(loupe, seconds):
    with pytest.raises(TimeoutError):
        async with asyncio.timeout(seconds):
            await loupe.wait_until_assigned_async("nobody", timeout=600)
    await wait_for_call_threads(0)


async def test_only_a_blocking_wait_is_blamed_for_the_loop(loupe):
    with pytest.raises(LoupeError, match="The groups are: none") as awaited:
        await loupe.wait_until_assigned_async("nobody", timeout=0)
    assert "blocked the event loop" not in str(awaited.value)
    with pytest.raises(LoupeError, match="blocked the event loop"):
        loupe.wait_until_assigned("nobody", timeout=0)
