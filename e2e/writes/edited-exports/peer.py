"""Writes and reads payloads with other software than Loupe.

`write REGISTRY SEED` prints generated payloads by format. `read REGISTRY SEED FILE` prints what each payload of FILE means.
`edit FILE OLD NEW` replaces a text in the values of a Parquet file.
"""
import datetime, decimal, gzip, io, json, random, struct, sys, uuid
import xml.etree.ElementTree as ElementTree

if sys.argv[1] == "edit":
    import duckdb
    _, _, file, old, new = sys.argv
    duckdb.execute("CREATE TABLE t AS SELECT * REPLACE (replace(value, ?, ?) AS value) FROM read_parquet(?)", [old, new, file])
    duckdb.table("t").write_parquet(file)
    sys.exit()

import fastavro
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, text_format, timestamp_pb2

MARK = 770011003
NAME = f"n{MARK}"
registry = SchemaRegistryClient({"url": sys.argv[2]})
rng = random.Random(int(sys.argv[3]))
AVRO = {"type": "record", "name": "Order", "fields": [
    {"name": "name", "type": "string"}, {"name": "id", "type": "long"}, {"name": "raw", "type": "bytes"},
    {"name": "day", "type": {"type": "int", "logicalType": "date"}},
    {"name": "total", "type": {"type": "bytes", "logicalType": "decimal", "precision": 20, "scale": 4}},
    {"name": "either", "type": ["null", "long", "string"]}, {"name": "rates", "type": {"type": "map", "values": "double"}}]}
pool = descriptor_pool.Default()
pool.Add(text_format.Parse("""name: "order.proto" syntax: "proto3" dependency: "google/protobuf/timestamp.proto"
  message_type { name: "Order"
    field { name: "name" number: 1 type: TYPE_STRING label: LABEL_OPTIONAL } field { name: "id" number: 2 type: TYPE_SINT64 label: LABEL_OPTIONAL }
    field { name: "raw" number: 3 type: TYPE_BYTES label: LABEL_OPTIONAL } field { name: "rates" number: 4 type: TYPE_DOUBLE label: LABEL_REPEATED }
    field { name: "at" number: 5 type: TYPE_MESSAGE type_name: ".google.protobuf.Timestamp" label: LABEL_OPTIONAL } }""", descriptor_pb2.FileDescriptorProto()))
Order = message_factory.GetMessageClass(pool.FindMessageTypeByName("Order"))
JSON_SCHEMA = '{"title": "Order", "type": "object"}'


def long():
    return rng.randint(-2**63, 2**63 - 1)


def avro_value():
    return {"name": NAME, "id": long(), "raw": rng.randbytes(5), "day": datetime.date(2024, 2, rng.randint(1, 29)),
            "total": decimal.Decimal(long()).scaleb(-4), "either": rng.choice([None, 7, "7"]), "rates": {"a": rng.random()}}


def message():
    at = timestamp_pb2.Timestamp(seconds=rng.randint(0, 2**31), nanos=rng.randrange(10**9))
    return Order(name=NAME, id=long(), raw=rng.randbytes(5), rates=[rng.random(), 1.0], at=at)


def plain_avro(write):
    buffer = io.BytesIO()
    write(buffer, avro_value())
    return buffer.getvalue()


def xml(encoding):
    lines = "".join(f'<o:Line n="{n}">{rng.choice(["007", "<![CDATA[a<b]]>", "ü&#13;&amp;"])}</o:Line>\r\n' for n in range(rng.randint(1, 3)))
    return f'<?xml version="1.0" encoding="{encoding}"?><o:Order xmlns:o="urn:o" note="a\r\nb">{lines}<o:Name>{NAME}</o:Name></o:Order>'.encode(encoding)


def read_xml(data):
    return [(each.tag, each.attrib, each.text, each.tail) for each in ElementTree.fromstring(data).iter()]


def context(name):
    return SerializationContext(name, MessageField.VALUE)


def text(letters=""):
    return json.dumps({"name": NAME, "note": rng.choice(["", letters]), "id": long()}, ensure_ascii=False)


def read_message(order):
    return text_format.MessageToString(order, as_utf8=True)


WINDOW = struct.pack(">q", 1_700_000_000_000)
FORMATS = {
    "confluent-avro": (lambda: AvroSerializer(registry, json.dumps(AVRO))(avro_value(), context("avro")), lambda data: AvroDeserializer(registry)(data, context("avro"))),
    "confluent-protobuf": (lambda: ProtobufSerializer(Order, registry)(message(), context("protobuf")), lambda data: read_message(ProtobufDeserializer(Order)(data, context("protobuf")))),
    "confluent-json": (lambda: JSONSerializer(JSON_SCHEMA, registry)(json.loads(text("é")), context("json")), lambda data: JSONDeserializer(JSON_SCHEMA)(data, context("json"))),
    "own-avro": (lambda: plain_avro(lambda out, value: fastavro.schemaless_writer(out, AVRO, value)), lambda data: fastavro.schemaless_reader(io.BytesIO(data), AVRO)),
    "avro-container": (lambda: plain_avro(lambda out, value: fastavro.writer(out, AVRO, [value], codec="deflate")), lambda data: list(fastavro.reader(io.BytesIO(data)))),
    "own-protobuf": (lambda: message().SerializeToString(), lambda data: read_message(Order.FromString(data))),
    "protobuf-raw": (lambda: message().SerializeToString(), lambda data: read_message(Order.FromString(data))),
    "xml": (lambda: xml(rng.choice(["UTF-8", "ISO-8859-1", "UTF-16"])), read_xml),
    "gzip": (lambda: gzip.compress(text("é").encode()), lambda data: json.loads(gzip.decompress(data))),
    "text": (lambda: f'"{NAME} {rng.random()}"'.encode(), json.loads),
    "int32": (lambda: struct.pack(">i", MARK), lambda data: struct.unpack(">i", data)),
    "int64": (lambda: struct.pack(">q", MARK), lambda data: struct.unpack(">q", data)),
    "float64": (lambda: struct.pack(">d", MARK + 0.5), lambda data: struct.unpack(">d", data)),
    "uuid": (lambda: uuid.UUID(f"{rng.getrandbits(92):023x}{MARK}").bytes, lambda data: str(uuid.UUID(bytes=data))),
    "time-window": (lambda: NAME.encode() + WINDOW, lambda data: (data[:-8].decode(), data[-8:].hex())),
    "session-window": (lambda: NAME.encode() + WINDOW * 2, lambda data: (data[:-16].decode(), data[-16:].hex())),
    "window-store": (lambda: NAME.encode() + WINDOW + b"\0\0\0\1", lambda data: (data[:-12].decode(), data[-12:].hex())),
    **{name: (lambda name=name, letters=letters: text(letters).encode(name), lambda data, name=name: json.loads(data.decode(name)))
       for name, letters in {"utf-16": "é", "utf-16le": "é", "utf-16be": "é", "iso-8859-1": "ü", "iso-8859-2": "ł", "iso-8859-15": "€", "windows-1250": "ł",
                             "windows-1251": "ж", "windows-1252": "€", "shift_jis": "日", "euc-kr": "한", "gbk": "日", "big5": "日"}.items()},
}

if sys.argv[1] == "write":
    print(json.dumps({"avroSchema": AVRO, "payloads": {name: [write().hex() for _ in range(4)] for name, (write, _) in FORMATS.items()}}))
else:
    def meaning(name, data):
        try:
            return repr(FORMATS[name][1](bytes.fromhex(data)))
        except Exception as error:
            return f"unreadable: {error}"
    print(json.dumps([meaning(name, data) for name, data in json.load(open(sys.argv[4]))]))
