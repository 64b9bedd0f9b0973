"""Reads and writes records with Confluent's serializers. Arguments: bootstrap servers, registry, topic, record count, step.

The step `write` copies the values of TOPIC to TOPIC_python. The step `compare` checks that TOPIC_loupe has the same values.
"""

import pathlib
import runpy
import sys
import tempfile

import grpc_tools
from check import same
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient, avro, json_schema, protobuf
from confluent_kafka.serialization import MessageField, SerializationContext
from grpc_tools import protoc

bootstrap, url, topic, count, step = sys.argv[1:]
registry = SchemaRegistryClient({"url": url})
schema = registry.get_latest_version(f"{topic}-value").schema


def open_serde():
    text = schema.schema_str
    if schema.schema_type == "JSON":
        return json_schema.JSONSerializer(text, registry), json_schema.JSONDeserializer(text)
    if schema.schema_type != "PROTOBUF":
        return avro.AvroSerializer(registry, text), avro.AvroDeserializer(registry, return_record_name=True)
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "row.proto").write_text(text)
        protoc.main(["", f"-I{folder}", f"-I{grpc_tools.__path__[0]}/_proto", f"--python_out={folder}", "row.proto"])
        row = runpy.run_path(f"{folder}/row_pb2.py")["Row"]
    return protobuf.ProtobufSerializer(row, registry), protobuf.ProtobufDeserializer(row)


def read(name):
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": name, "enable.auto.commit": False})
    consumer.assign([TopicPartition(name, 0, 0)])
    records = consumer.consume(int(count), 30)
    consumer.close()
    same(f"records in {name}", len(records), int(count))
    return [deserialize(record.value(), SerializationContext(name, MessageField.VALUE)) for record in records]


serialize, deserialize = open_serde()
if step == "write":
    producer = Producer({"bootstrap.servers": bootstrap})
    for value in read(topic):
        producer.produce(f"{topic}_python", serialize(value, SerializationContext(f"{topic}_python", MessageField.VALUE)))
    same("unsent records", producer.flush(30), 0)
else:
    for actual, expected in zip(read(f"{topic}_loupe"), read(f"{topic}_python")):
        # Unlike ==, repr tells -0.0 from 0.0, and finds two NaNs equal.
        same(f"a value of {topic}", repr(actual), repr(expected))
