"""Tests confluent-kafka's serializers. Arguments: bootstrap servers, URL of the schema registry, topic.

Produces one record each with Avro, JSON Schema and Protobuf, then Avro and Protobuf with a GUID in a header. If three hex payloads follow the topic, decodes them instead and prints their `id` fields.
"""

import sys

from confluent_kafka import Producer
from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

AVRO = """{"type": "record", "name": "Payment", "namespace": "shop", "fields": [
  {"name": "id", "type": "long"},
  {"name": "note", "type": ["null", "string"], "default": null}]}"""
JSON = """{"title": "Payment", "type": "object",
  "properties": {"id": {"type": "integer"}, "note": {"type": "string"}}, "required": ["id"]}"""


def payment_class():
    """Builds the Protobuf message class at run time, so that protoc is not needed."""
    file = descriptor_pb2.FileDescriptorProto(name="payment.proto", package="shop", syntax="proto3")
    other = file.message_type.add(name="Other")
    other.field.add(name="n", number=1, type=5, label=1)
    payment = file.message_type.add(name="Payment")
    payment.field.add(name="id", number=1, type=3, label=1)
    payment.field.add(name="note", number=2, type=9, label=1)
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Payment"))


def main():
    bootstrap, url, topic, *payloads = sys.argv[1:]
    registry = SchemaRegistryClient({"url": url})
    payment = payment_class()

    def context(subject):
        return SerializationContext(f"{topic}{subject}", MessageField.VALUE)

    if payloads:
        avro, json, protobuf = [bytes.fromhex(payload) for payload in payloads]
        values = [
            AvroDeserializer(registry)(avro, context(""))["id"],
            JSONDeserializer(JSON)(json, context("-json"))["id"],
            ProtobufDeserializer(payment, {"use.deprecated.format": False})(protobuf, context("-protobuf")).id,
        ]
        print("decoded", *values)
        return
    value = {"id": 5, "note": "ü"}
    producer = Producer({"bootstrap.servers": bootstrap})
    for serialize, record, subject in [
        (AvroSerializer(registry, AVRO), value, ""),
        (JSONSerializer(JSON, registry), value, "-json"),
        (ProtobufSerializer(payment, registry, {"use.deprecated.format": False}), payment(**value), "-protobuf"),
    ]:
        producer.produce(topic, serialize(record, context(subject)), partition=0)
    in_header = {"schema.id.serializer": header_schema_id_serializer}
    for serialize, record, subject in [
        (AvroSerializer(registry, AVRO, conf=in_header), value, ""),
        (ProtobufSerializer(payment, registry, {"use.deprecated.format": False, **in_header}), payment(**value), "-protobuf"),
    ]:
        headers = []
        payload = serialize(record, SerializationContext(f"{topic}{subject}", MessageField.VALUE, headers))
        producer.produce(topic, payload, partition=0, headers=headers)
    producer.flush()
    print("produced")


main()
