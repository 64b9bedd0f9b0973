"""The librdkafka member of `mixed-group.ts`, which describes its arguments."""
import signal
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition

COMMIT_INTERVAL_S = 0.1
REBALANCE_ERRORS = (KafkaError.ILLEGAL_GENERATION, KafkaError.REBALANCE_IN_PROGRESS, KafkaError.UNKNOWN_MEMBER_ID)

bootstrap, name, assignor, transactional_id = sys.argv[1:]
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
consumer = Consumer({
    "bootstrap.servers": bootstrap, "group.id": "mixed", "client.id": name, "auto.offset.reset": "earliest",
    "enable.auto.commit": False, "isolation.level": "read_committed", "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 300, "partition.assignment.strategy": assignor,
})
producer = Producer({
    "bootstrap.servers": bootstrap, "enable.idempotence": True,
    **({"transactional.id": transactional_id} if transactional_id else {}),
})
# The records that were read since the last commit.
pending = []


def drop_pending(*_):
    pending.clear()


def copy_pending(*_):
    records = pending[:]
    pending.clear()
    if not records:
        return
    if transactional_id:
        producer.begin_transaction()
    for record in records:
        producer.produce("output", key=name, value=record.value())
    producer.flush()
    next_offsets = {record.partition(): record.offset() + 1 for record in records}
    offsets = [TopicPartition("input", *entry) for entry in next_offsets.items()]
    try:
        if transactional_id:
            producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
            producer.commit_transaction()
        else:
            consumer.commit(offsets=offsets, asynchronous=False)
    except KafkaException as error:
        if error.args[0].code() not in REBALANCE_ERRORS:
            raise
        if transactional_id:
            producer.abort_transaction()
        pending.extend(records)


def on_revoke(_, partitions):
    copy_pending()
    revoked = {partition.partition for partition in partitions}
    pending[:] = [record for record in pending if record.partition() not in revoked]


if transactional_id:
    producer.init_transactions()
consumer.subscribe(["input"], on_revoke=on_revoke, on_lost=drop_pending)
committed_at = time.monotonic()
while not stopping.is_set():
    message = consumer.poll(COMMIT_INTERVAL_S)
    if message is not None and message.error() is None:
        pending.append(message)
    if time.monotonic() - committed_at >= COMMIT_INTERVAL_S:
        copy_pending()
        committed_at = time.monotonic()
consumer.close()
