"""Tests confluent-kafka (librdkafka), including both group protocols. Usage: confluent_client.py BOOTSTRAP"""

import sys
import time

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic, OffsetSpec

import check

TOPIC = "confluent"
LIMIT_S = 30


def main(bootstrap):
    admin = AdminClient({"bootstrap.servers": bootstrap})
    admin.create_topics([NewTopic(TOPIC, 1, config={"retention.ms": "3600000"})])[TOPIC].result()
    check_configs(admin)
    for codec in check.CODECS:
        produce({"bootstrap.servers": bootstrap, "compression.type": codec}, check.records(codec))
    count = len(check.ALL_RECORDS)
    for protocol in ("classic", "consumer"):
        config = {"bootstrap.servers": bootstrap, "group.id": protocol, "group.protocol": protocol}
        check.same(f"records, {protocol} protocol", consume(config, count), check.ALL_RECORDS)
        group = admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(protocol)])[protocol].result()
        check.same("committed offsets", [each.offset for each in group.topic_partitions], [count])
    check_transactions(bootstrap)
    latest = admin.list_offsets({TopicPartition(TOPIC, 0): OffsetSpec.latest()})
    # Each transaction adds its record and a marker.
    check.same("latest offset", [each.result().offset for each in latest.values()], [count + 4])
    for deleted in admin.delete_consumer_groups(["classic", "consumer"]).values():
        deleted.result()
    admin.delete_topics([TOPIC])[TOPIC].result()


def check_configs(admin):
    resource = ConfigResource(ConfigResource.Type.TOPIC, TOPIC)
    change = ConfigResource(
        ConfigResource.Type.TOPIC,
        TOPIC,
        incremental_configs=[ConfigEntry("max.message.bytes", "2000000", incremental_operation=AlterConfigOpType.SET)],
    )
    admin.incremental_alter_configs([change])[change].result()
    configs = admin.describe_configs([resource])[resource].result()
    check.same("retention.ms", configs["retention.ms"].value, "3600000")
    check.same("max.message.bytes", configs["max.message.bytes"].value, "2000000")


def produce(config, records):
    producer = Producer(config)
    errors = []
    for key, value, headers in records:
        producer.produce(TOPIC, value, key, headers=headers, on_delivery=lambda error, _: errors.append(error))
    producer.flush(LIMIT_S)
    check.same("delivery errors", errors, [None] * len(records))


def consume(config, count):
    consumer = Consumer({**config, "auto.offset.reset": "earliest"})
    consumer.subscribe([TOPIC])
    records = []
    deadline = time.monotonic() + LIMIT_S
    while len(records) < count and time.monotonic() < deadline:
        record = consumer.poll(0.2)
        if record is None:
            continue
        check.same("error of a poll", record.error(), None)
        records.append((record.key(), record.value(), record.headers() or []))
    consumer.close()
    return records


def check_transactions(bootstrap):
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": "confluent"})
    producer.init_transactions(LIMIT_S)
    for value in ("aborted", "committed"):
        producer.begin_transaction()
        producer.produce(TOPIC, value)
        producer.flush(LIMIT_S)
        if value == "aborted":
            producer.abort_transaction(LIMIT_S)
        else:
            producer.commit_transaction(LIMIT_S)
    config = {"bootstrap.servers": bootstrap, "group.id": "classic", "isolation.level": "read_committed"}
    check.same("committed records", consume(config, 1), [(None, b"committed", [])])


main(sys.argv[1])
