/** Confluent's Python client registers Protobuf schemas as descriptors, and reads them back as descriptors. */
import { expect, it, onTestFinished } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { REQUIRES_PYTHON, runPython } from '../clients/external-clients.ts'

const SCRIPT = `
import base64, sys
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.common.protobuf import _init_pool
from confluent_kafka.schema_registry.confluent import meta_pb2
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import SerializationContext
from google.protobuf import descriptor_pool, message_factory
from google.protobuf.descriptor_pb2 import FileDescriptorProto

class BuiltIns(list):
    def AddSerializedFile(self, data): self.append(FileDescriptorProto.FromString(data))
built_ins = BuiltIns()
_init_pool(built_ins)
assert len(built_ins) > 20
connect = lambda: SchemaRegistryClient({'url': sys.argv[1]})
for index, built_in in enumerate(built_ins):
    file = FileDescriptorProto(name='default', package='shop', syntax='proto3', dependency=sorted({built_in.name, 'confluent/meta.proto'}))
    file.options.java_package = 'shop.lamps'
    file.service.add(name='Lamps').method.add(name='Get', input_type='.shop.Lamp', output_type='.shop.Lamp')
    fields = file.message_type.add(name='Lamp').field
    fields.add(name='owner', number=1, label=1, type=9).options.Extensions[meta_pb2.field_meta].tags.extend(['PII', 'Größe'])
    for number, message in enumerate(built_in.message_type, 2):
        fields.add(name=f'f{number}', number=number, label=1, type=11, type_name=f'.{built_in.package}.{message.name}')
    pool = descriptor_pool.DescriptorPool()
    _init_pool(pool)
    Lamp = message_factory.GetMessageClass(pool.AddSerializedFile(file.SerializeToString()).message_types_by_name['Lamp'])
    context = SerializationContext(f't{index}', 'value')
    write = lambda config: ProtobufSerializer(Lamp, connect(), config)(Lamp(owner='ann'), context)
    record = write({})
    assert record == write({'auto.register.schemas': False}), built_in.name
    assert ProtobufDeserializer(Lamp, {'use.latest.version': True}, connect())(record, context).owner == 'ann'
    stored = connect().get_latest_version(f't{index}-value', fmt='serialized').schema.schema_str
    assert FileDescriptorProto.FromString(base64.b64decode(stored)) == file, built_in.name
print('all', 'kept')
`

it(
  'knows each built-in import of the client, and returns its descriptors whole',
  REQUIRES_PYTHON,
  async () => {
    const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
    onTestFinished(() => cluster.stop())
    expect(await runPython(['-c', SCRIPT, cluster.schemaRegistry ?? ''])).toContain('all kept')
  },
)
