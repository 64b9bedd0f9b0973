"""Writes and reads the topics of `answers.test.ts` with confluent-kafka, as the applications of a user do.

`BOOTSTRAP REGISTRY FILE` writes the `batches` of a JSON file. It then prints all records of the topics in `formats`,
as a consumer with the latest schema sees them.
"""
import json, sys, uuid
from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import SerializationContext
from google.protobuf import any_pb2, descriptor_pb2, descriptor_pool, message_factory

_, bootstrap, url, file = sys.argv
assert bootstrap and url
config, registry = {"bootstrap.servers": bootstrap, "log_level": 3}, SchemaRegistryClient({"url": url})
Field = descriptor_pb2.FieldDescriptorProto
TEXTS = ["customer", "email", "status", "details"]


def avro_schema(version):
    voucher = {"type": "record", "name": "Voucher", "fields": [{"name": "code", "type": "string"}]}
    types = {**dict.fromkeys(TEXTS, "string"), "id": "long", "cents": "long", "ref": "bytes", "voucher": voucher,
             "parts": {"type": "array", "items": "int"}}
    added = [{"name": "quantity", "type": "int", "default": 1}] if version == 2 else []
    return json.dumps({"type": "record", "name": "Sale", "fields": [{"name": n, "type": t} for n, t in types.items()] + added})


def json_schema(version):
    types = {**dict.fromkeys(TEXTS + ["ref"], "string"), "id": "integer", "cents": "integer", "voucher": "object", "parts": ["integer", "array"]}
    added = {"quantity": {"type": "integer"}} if version == 2 else {}
    properties = {**{n: {"type": t} for n, t in types.items()}, **added}
    return json.dumps({"title": "Sale", "type": "object", "additionalProperties": False, "properties": properties})


def connect_schema(version):
    types = {**dict.fromkeys(TEXTS + ["ref"], "string"), "id": "int64", "cents": "int64", **({"quantity": "int32"} if version == 2 else {})}
    return {"type": "struct", "fields": [{"field": n, "type": t} for n, t in types.items()] + [
        {"field": "parts", "type": "array", "items": {"type": "int32"}},
        {"field": "voucher", "type": "struct", "fields": [{"field": "code", "type": "string"}]}]}


def protobuf_classes(version):
    """Builds the classes at run time, so that protoc is not needed."""
    proto = descriptor_pb2.FileDescriptorProto(name="sale.proto", package="shop", syntax="proto3", dependency=["google/protobuf/any.proto"])
    sale = proto.message_type.add(name="Sale")
    types = {**dict.fromkeys(TEXTS, Field.TYPE_STRING), "id": Field.TYPE_INT64, "cents": Field.TYPE_INT64, "ref": Field.TYPE_BYTES}
    for number, (name, kind) in enumerate(types.items(), 1):
        sale.field.add(name=name, number=number, type=kind, label=Field.LABEL_OPTIONAL)
    sale.field.add(name="parts", number=10, type=Field.TYPE_INT32, label=Field.LABEL_REPEATED)
    sale.field.add(name="voucher", number=11, type=Field.TYPE_MESSAGE, type_name=".google.protobuf.Any", label=Field.LABEL_OPTIONAL)
    if version == 2:
        sale.field.add(name="quantity", number=12, type=Field.TYPE_INT32, label=Field.LABEL_OPTIONAL)
    proto.message_type.add(name="Voucher").field.add(name="code", number=1, type=Field.TYPE_STRING, label=Field.LABEL_OPTIONAL)
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(any_pb2.DESCRIPTOR.serialized_pb)
    pool.Add(proto)
    return [message_factory.GetMessageClass(pool.FindMessageTypeByName(name)) for name in ["shop.Sale", "shop.Voucher"]]


def create_writer(form, version, context):
    with_bytes = lambda value: {**value, "ref": uuid.UUID(value["ref"]).bytes}
    if form == "json":
        return json.dumps
    if form == "envelope":
        schema = connect_schema(version)
        return lambda value: json.dumps({"schema": schema, "payload": value})
    if form == "json-schema":
        serialize = JSONSerializer(json_schema(version), registry, conf={"validate": False})
        return lambda value: serialize(value, context)
    if form == "avro":
        serialize = AvroSerializer(registry, avro_schema(version))
        return lambda value: serialize(with_bytes(value), context)
    Sale, Voucher = protobuf_classes(version)
    serialize = ProtobufSerializer(Sale, registry)

    def write_message(value):
        sale = Sale(**{**with_bytes(value), "voucher": None})
        sale.voucher.Pack(Voucher(**value["voucher"]))
        return serialize(sale, context)

    return write_message


def create_reader(form, context):
    with_uuid = lambda value: {**value, "ref": str(uuid.UUID(bytes=value["ref"]))}
    if form == "json":
        return json.loads
    if form == "envelope":
        return lambda data: json.loads(data)["payload"]
    if form == "json-schema":
        return lambda data: json.loads(data[5:])
    if form == "avro":
        deserialize = AvroDeserializer(registry, avro_schema(2))
        return lambda data: with_uuid(deserialize(data, context))
    Sale, Voucher = protobuf_classes(2)
    deserialize = ProtobufDeserializer(Sale)

    def read_message(data):
        sale = deserialize(data, context)
        value = {field.name: getattr(sale, field.name) for field in Sale.DESCRIPTOR.fields}
        return with_uuid({**value, "parts": list(sale.parts), "voucher": {"code": Voucher.FromString(sale.voucher.value).code}})

    return read_message


def write(batches):
    for batch in batches:
        producer = Producer({**config, "partitioner": batch["partitioner"], "batch.num.messages": 200})
        encode = create_writer(batch["format"], batch["version"], SerializationContext(batch["topic"], "value"))
        for record in batch["records"]:
            producer.produce(batch["topic"], key=record["key"], value=encode(record["value"]), timestamp=record["timestampMs"])
        assert producer.flush(60) == 0


def read(formats):
    consumer = Consumer({**config, "group.id": "judge", "enable.partition.eof": True, "fetch.wait.max.ms": 20})
    topics = consumer.list_topics().topics
    partitions = [TopicPartition(topic, index, 0) for topic in formats for index in topics[topic].partitions]
    consumer.assign(partitions)
    readers = {topic: create_reader(form, SerializationContext(topic, "value")) for topic, form in formats.items()}
    records, ended = {topic: [] for topic in formats}, set()
    while len(ended) < len(partitions):
        message = consumer.poll(60)
        topic = message.topic()
        if message.error():
            assert message.error().code() == KafkaError._PARTITION_EOF, message.error()
            ended.add((topic, message.partition()))
            continue
        records[topic].append({"partition": message.partition(), "offset": message.offset(), "timestampMs": message.timestamp()[1],
                               "key": message.key().decode(), **readers[topic](message.value())})
    print(json.dumps(records))


task = json.load(open(file))
write(task["batches"])
read(task["formats"])
