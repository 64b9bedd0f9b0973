import asyncio
from contextlib import suppress

import billing
import pytest


@pytest.fixture
async def application(loupe):
    task = asyncio.create_task(billing.run(loupe.bootstrap_servers))
    yield
    task.cancel()
    with suppress(asyncio.CancelledError):
        await task
