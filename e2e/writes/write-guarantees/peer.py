"""Writes and reads topics with confluent-kafka, as the applications of a user do.

`BOOTSTRAP REGISTRY write FILE` writes the batches of a JSON file. `BOOTSTRAP REGISTRY read FILE` prints the records of its topics.
"""
import json, sys
from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import SerializationContext

_, bootstrap, url, step, file = sys.argv
config, registry = {"bootstrap.servers": bootstrap, "log_level": 3}, SchemaRegistryClient({"url": url})
FIELDS = {"id": "string", "email": "string", "status": "string"}
AVRO = json.dumps({"type": "record", "name": "Customer", "fields": [{"name": n, "type": t} for n, t in FIELDS.items()]})
ENVELOPE = {"type": "struct", "optional": False, "fields": [{"field": n, "type": t, "optional": False} for n, t in FIELDS.items()]}


def write(batches):
    serialize, producers = AvroSerializer(registry, AVRO), {}
    for batch in batches:
        name, topic, form = batch["partitioner"], batch["topic"], batch["format"]
        producer = producers[name] = producers.get(name) or Producer({**config, "partitioner": name})
        for record in batch["records"]:
            value, headers = record["value"], record.get("headers", {})
            if value is not None and form == "avro":
                value = serialize(value, SerializationContext(batch.get("subjectTopic", topic), "value"))
            elif value is not None:
                value = json.dumps({"schema": ENVELOPE, "payload": value} if form == "envelope" else value, separators=(",", ":"))
                if form == "spring": headers = {**headers, "__TypeId__": "shop.Customer"}
            producer.produce(topic, key=record["key"], value=value, headers=headers, timestamp=record["timestampMs"])
    for producer in producers.values():
        assert producer.flush(60) == 0


def read(formats):
    deserialize = AvroDeserializer(registry)
    consumer = Consumer({**config, "group.id": "judge", "enable.partition.eof": True, "fetch.wait.max.ms": 20})
    topics = consumer.list_topics().topics
    partitions = [TopicPartition(topic, index, 0) for topic in formats for index in topics[topic].partitions]
    consumer.assign(partitions)
    records, ended = {topic: [] for topic in formats}, set()
    while len(ended) < len(partitions):
        message = consumer.poll(60)
        topic, value = message.topic(), message.value()
        if message.error():
            assert message.error().code() == KafkaError._PARTITION_EOF, message.error()
            ended.add((topic, message.partition()))
            continue
        try:
            if value is not None and formats[topic] == "avro":
                value = deserialize(value, SerializationContext(topic, "value"))
            elif value is not None:
                value = json.loads(value)
                if formats[topic] == "spring": assert dict(message.headers())["__TypeId__"] == b"shop.Customer"
        except Exception as error:
            value = {"unreadable": repr(error)}
        records[topic].append({"partition": message.partition(), "timestampMs": message.timestamp()[1], "key": message.key().decode(), "value": value})
    print(json.dumps(records))


{"write": write, "read": read}[step](json.load(open(file)))
