/** Confluent's Python client with the associations and the DEK API of the built-in registry. */
import { expect, it, onTestFinished } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { REQUIRES_PYTHON, runPython } from '../clients/external-clients.ts'

const PROGRAM = `
import json, sys
from confluent_kafka.schema_registry import *
from confluent_kafka.schema_registry.common.schema_registry_client import AssociationCreateOrUpdateInfo, AssociationCreateOrUpdateRequest
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.rule_registry import RuleRegistry
from confluent_kafka.schema_registry.rules.encryption.encrypt_executor import FieldEncryptionExecutor
from confluent_kafka.schema_registry.rules.encryption.localkms.local_driver import LocalKmsDriver
from confluent_kafka.serialization import MessageField, SerializationContext
LocalKmsDriver.register()
def without_cache():
    rules = RuleRegistry()
    rules.register_executor(FieldEncryptionExecutor())
    return dict(rule_conf={'secret': 'test'}, rule_registry=rules)
client = SchemaRegistryClient({'url': sys.argv[1]})
text = json.dumps({'type': 'record', 'name': 'A', 'fields': [{'name': 'card', 'type': 'string', 'confluent:tags': ['PII']}]})
for topic, more in [('plain', {}), ('rotated', {'encrypt.dek.expiry.days': '1', 'encrypt.dek.algorithm': 'AES256_SIV'})]:
    params = RuleParams({'encrypt.kek.name': 'k', 'encrypt.kms.type': 'local-kms', 'encrypt.kms.key.id': 'own', **more})
    rule = Rule('hide', '', RuleKind.TRANSFORM, RuleMode.WRITEREAD, 'ENCRYPT', ['PII'], params, None, None, None, False)
    client.register_schema('cards/' + topic, Schema(text, 'AVRO', [], None, RuleSet(None, [rule])))
    client.create_association(AssociationCreateOrUpdateRequest(resource_name=topic, resource_namespace='c', resource_id=topic,
        resource_type='topic', associations=[AssociationCreateOrUpdateInfo(subject='cards/' + topic, association_type='value')]))
    context = SerializationContext(topic, MessageField.VALUE)
    write = AvroSerializer(client, None, conf={'auto.register.schemas': False, 'use.latest.version': True}, **without_cache())
    data = write({'card': '4111-1111'}, context)
    card = AvroDeserializer(client, **without_cache())(data, context)['card']
    client.delete_associations(topic)
    print(topic, b'4111-1111' in data, card, client.get_associations_by_resource_name(topic, '-'))
`

it('encrypts a field with a local key, under the subject of an association', REQUIRES_PYTHON, async () => {
  const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  onTestFinished(() => cluster.stop())
  expect(await runPython(['-c', PROGRAM, cluster.schemaRegistry ?? ''])).toContain(
    'plain False 4111-1111 []\nrotated False 4111-1111 []',
  )
})
