import asyncio
import os

from faststream import FastStream
from faststream.kafka import KafkaBroker

broker = KafkaBroker(os.environ["KAFKA_BOOTSTRAP_SERVERS"])
invoices = broker.publisher("invoices")


@broker.subscriber("orders", group_id="billing", auto_offset_reset="earliest")
async def bill(order: dict) -> None:
    if not (os.environ.get("MISTAKE") and order["kind"] == "gift"):
        await invoices.publish(order, key=order["customer"].encode())


asyncio.run(FastStream(broker).run())
