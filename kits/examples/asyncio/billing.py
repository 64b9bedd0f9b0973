"""The application under test: it writes an invoice for each order, until its task is cancelled."""

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer


async def run(bootstrap_servers: str) -> None:
    settings = {"bootstrap_servers": bootstrap_servers, "client_id": "billing"}
    async with (
        AIOKafkaProducer(**settings, enable_idempotence=True) as producer,
        AIOKafkaConsumer("orders", **settings, group_id="billing", enable_auto_commit=False) as consumer,
    ):
        async for order in consumer:
            await producer.send_and_wait("invoices", b"invoice for " + order.value)
            await consumer.commit()
