"""Tests codecs, headers, nulls, groups, admin calls and transactions. Usage: aiokafka_client.py BOOTSTRAP"""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.admin import AIOKafkaAdminClient, NewTopic

import check

TOPIC = "aiokafka"
GROUP = "aiokafka-readers"
LIMIT_S = 30


async def main(bootstrap):
    admin = AIOKafkaAdminClient(bootstrap_servers=bootstrap)
    await admin.start()
    created = await admin.create_topics([NewTopic(TOPIC, 1, 1, topic_configs={"retention.ms": "3600000"})])
    check.same("error of create_topics", created.topic_errors[0][1], 0)
    for codec in check.CODECS:
        await produce(bootstrap, codec)
    check.same("records", await consume(bootstrap, len(check.ALL_RECORDS)), check.ALL_RECORDS)
    offsets = await admin.list_consumer_group_offsets(GROUP)
    check.same("committed offset", offsets[TopicPartition(TOPIC, 0)].offset, len(check.ALL_RECORDS))
    await check_transactions(bootstrap)
    await admin.delete_topics([TOPIC])
    await admin.close()


async def produce(bootstrap, codec):
    compression = None if codec == "none" else codec
    producer = AIOKafkaProducer(bootstrap_servers=bootstrap, compression_type=compression, enable_idempotence=True)
    await producer.start()
    for key, value, headers in check.records(codec):
        await producer.send_and_wait(TOPIC, key=key, value=value, headers=headers)
    await producer.stop()


async def consume(bootstrap, count, **options):
    consumer = AIOKafkaConsumer(
        TOPIC, bootstrap_servers=bootstrap, group_id=GROUP, auto_offset_reset="earliest", **options
    )
    await consumer.start()
    records = []
    while len(records) < count:
        record = await asyncio.wait_for(consumer.getone(), LIMIT_S)
        records.append((record.key, record.value, list(record.headers)))
    await consumer.commit()
    await consumer.stop()
    return records


async def check_transactions(bootstrap):
    producer = AIOKafkaProducer(bootstrap_servers=bootstrap, transactional_id="aiokafka")
    await producer.start()
    for value in (b"aborted", b"committed"):
        await producer.begin_transaction()
        await producer.send_and_wait(TOPIC, value)
        await (producer.abort_transaction() if value == b"aborted" else producer.commit_transaction())
    await producer.stop()
    read = await consume(bootstrap, 1, isolation_level="read_committed")
    check.same("committed records", read, [(None, b"committed", [])])


asyncio.run(main(sys.argv[1]))
