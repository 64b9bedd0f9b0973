"""The librdkafka and aiokafka drivers of `kits/long-lived-client.ts`, which describes their input."""

import asyncio
import contextlib
import functools
import json
import sys
import time

import aiokafka
import confluent_kafka
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

POSITION_DELAY_SECONDS = 0.3
WORK_SECONDS = 0.02
PROTOCOL_CONFIGS = {
    "classic": {"heartbeat.interval.ms": 300},
    "cooperative": {"heartbeat.interval.ms": 300, "partition.assignment.strategy": "cooperative-sticky"},
    "consumer": {"group.protocol": "consumer"},
}

library, bootstrap, registry_url = sys.argv[1:]
running = set()


def say(line):
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


class Librdkafka:
    async def open(self):
        self.producer = confluent_kafka.Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})

    async def send(self, topic, value):
        errors = []
        self.producer.produce(topic, value, on_delivery=lambda error, _: errors.append(error))
        await asyncio.to_thread(self.producer.flush)
        if errors != [None]:
            raise confluent_kafka.KafkaException(errors)

    async def consume(self, *words):
        await asyncio.to_thread(self._consume, *words)

    def _consume(self, name, group, protocol, topic):
        consumer = confluent_kafka.Consumer(
            {
                "bootstrap.servers": bootstrap,
                "group.id": group,
                "client.id": "app",
                "enable.auto.commit": False,
                "topic.metadata.refresh.interval.ms": 500,
                **PROTOCOL_CONFIGS[protocol],
            }
        )
        consumer.subscribe([topic], on_assign=lambda *_: time.sleep(POSITION_DELAY_SECONDS))
        while name in running:
            message = consumer.poll(0.1)
            if message is None or message.error():
                continue
            time.sleep(WORK_SECONDS)
            say(f"got {group} {message.value().decode()}")
            with contextlib.suppress(confluent_kafka.KafkaException):  # the next owner reads it again
                consumer.commit(message, asynchronous=False)
        consumer.close()


class Aiokafka:
    async def open(self):
        self.producer = aiokafka.AIOKafkaProducer(bootstrap_servers=bootstrap, enable_idempotence=True)
        await self.producer.start()

    async def send(self, topic, value):
        await self.producer.send_and_wait(topic, value.encode())

    async def consume(self, name, group, _protocol, topic):
        options = {"bootstrap_servers": bootstrap, "group_id": group, "client_id": "app", "enable_auto_commit": False}
        async with aiokafka.AIOKafkaConsumer(topic, **options) as consumer:
            while name in running:
                for messages in (await consumer.getmany(timeout_ms=100)).values():
                    for message in messages:
                        say(f"got {group} {message.value.decode()}")
                await consumer.commit()


@functools.cache
def open_serializer(field):
    schema = {"type": "record", "name": "Item", "fields": [{"name": field, "type": "int", "default": 0}]}
    return AvroSerializer(SchemaRegistryClient({"url": registry_url}), json.dumps(schema))


async def main():
    client = Librdkafka() if library == "librdkafka" else Aiokafka()
    await client.open()
    consumers = {}
    while line := await asyncio.get_running_loop().run_in_executor(None, sys.stdin.readline):
        command, *words = line.split()
        result = ""
        try:
            if command == "send":
                await client.send(*words)
            elif command == "start":
                running.add(words[0])
                consumers[words[0]] = asyncio.create_task(client.consume(*words))
            elif command == "stop":
                running.remove(words[0])
                await consumers.pop(words[0])
            elif command == "encode":
                topic, field = words
                result = open_serializer(field)({field: 1}, SerializationContext(topic, MessageField.VALUE)).hex()
            say(f"ok {result}")
        except Exception as error:
            say(f"error {error!r}")


asyncio.run(main())
