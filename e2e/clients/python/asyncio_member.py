"""A member of a group with aiokafka's automatic commits. It prints each value. Arguments: BOOTSTRAP TOPIC."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer


async def consume(bootstrap, topic):
    consumer = AIOKafkaConsumer(
        topic,
        bootstrap_servers=bootstrap,
        group_id=f'{topic}-classic',
        auto_offset_reset='earliest',
        auto_commit_interval_ms=1000,
    )
    async with consumer:
        async for record in consumer:
            print(record.value.decode(), flush=True)


asyncio.run(consume(*sys.argv[1:]))
