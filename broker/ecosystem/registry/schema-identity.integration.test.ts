import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { fieldsOf } from '../../base/objects.ts'
import { KafkaClient } from '../../client/index.ts'
import { StoredSchema } from '../../client/registry/registry-types.ts'
import { systemRuntime } from '../../system/index.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import { encodeChange } from './registry-record.ts'
import { callRegistry } from './testing/call-registry.ts'

const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
afterAll(() => cluster.stop())

const callApi = (method: string, path: string, body?: object) =>
  callRegistry(method, `${cluster.schemaRegistry}${path}`, body)

describe('the identity of a schema', () => {
  const register = async (subject: string, body: object) =>
    fieldsOf(await callApi('POST', `/subjects/${subject}/versions`, body))
  const lamp = (option: string) => ({
    schemaType: 'PROTOBUF',
    schema: `syntax = "proto3"; option java_package = "${option}"; message Lamp { int32 watts = 1; }`,
  })

  it.each([
    ['PROTOBUF', lamp('a').schema, lamp('b').schema],
    ['AVRO', '{"type":"int","doc":"a b"}', '{"type":"int","doc":"ab"}'],
    ['JSON', '{"default":9007199254740992}', '{"default":9007199254740993}'],
    ['JSON', '{"default":0.1}', '{"default":0.10000000000000000001}'],
  ])('includes each change of the text: %s %s', async (schemaType, ...texts) => {
    for (const schema of texts) {
      const { id } = fieldsOf(
        await callApi('POST', `/subjects/changed-${schemaType}/versions?normalize=true`, {
          schemaType,
          schema,
        }),
      )
      expect(await callApi('GET', `/schemas/ids/${Number(id)}`)).toMatchObject({ schema })
    }
  })

  it('ignores what is empty and the order of properties, but not the order of rules', async () => {
    const rules = [
      { name: 'a', type: 'CEL' },
      { name: 'b', type: 'CEL' },
    ]
    const body = {
      schema: '"int"',
      metadata: { properties: { a: '1', b: '' } },
      ruleSet: { domainRules: rules },
    }
    await register('lists', { schema: '"int"' })
    await register('lists', body)
    const lookUp = (changes: object) => callApi('POST', '/subjects/lists', { ...body, ...changes })
    expect(
      await lookUp({ metadata: { sensitive: [], tags: {} }, ruleSet: { domainRules: [] } }),
    ).toMatchObject({ version: 1 })
    expect(
      await lookUp({
        metadata: { sensitive: [], properties: { b: '', a: '1' } },
        ruleSet: {
          migrationRules: [],
          domainRules: rules.map((rule) => ({ tags: [], doc: null, disabled: false, ...rule })),
        },
      }),
    ).toMatchObject({ version: 2 })
    for (const changes of [
      { ruleSet: { domainRules: rules.toReversed() } },
      { metadata: { properties: { a: '1' } } },
    ])
      expect(await lookUp(changes)).toMatchObject({ error_code: 40403 })
  })

  it('refuses to import another option under a used id, also a deleted one', async () => {
    const { id } = await register('lamp-source', lamp('first'))
    await callApi('DELETE', '/subjects/lamp-source')
    await callApi('PUT', '/mode/lamp-import', { mode: 'IMPORT' })
    expect(await register('lamp-import', { ...lamp('second'), id })).toMatchObject({ error_code: 42205 })
    expect(await register('lamp-import', { ...lamp('first'), id })).toMatchObject({ id })
  })

  it('reads an id in the context of an alias, and protects a reference from another context', async () => {
    const schema = '{"type":"fixed","name":"Far","size":1}'
    await register(':.far:target', { schema })
    await callApi('PUT', '/config/near', { alias: ':.far:target' })
    for (const subject of ['near', ':.far'])
      expect(await callApi('GET', `/schemas/ids/1?subject=${subject}&fetchMaxId=true`)).toMatchObject({
        schema,
        maxId: 1,
      })
    await register('far-user', {
      schema: '["null","Far"]',
      references: [{ name: 'Far', subject: ':.far:target', version: 1 }],
    })
    expect(await callApi('DELETE', '/subjects/:.far:target')).toMatchObject({ error_code: 42206 })
  })

  it('keeps what Loupe 0.1.0 stored: one id for two texts, and descriptors without their options', async () => {
    const client = new KafkaClient({
      bootstrapServers: cluster.bootstrap.split(','),
      clientId: 'old',
      runtime: systemRuntime,
    })
    onTestFinished(() => client.close())
    const reducedText = 'syntax = "proto3";\n\nmessage Lamp {\n  int32 watts = 1;\n}'
    const records = Object.entries({
      ':.old:a': lamp('a').schema,
      ':.old:b': lamp('b').schema,
      ':.old:python': reducedText,
    }).map(([subject, schema]) =>
      encodeChange({
        type: 'schema',
        subject,
        version: 1,
        value: StoredSchema.parse({ subject, version: 1, id: 1, schemaType: 'PROTOBUF', schema }),
      }),
    )
    await client.producer().sendBatch('_schemas', records)
    await expect.poll(() => callApi('GET', '/schemas/ids/1?subject=:.old:b')).toMatchObject(lamp('b'))
    expect(await register(':.old:b', lamp('b'))).toMatchObject({ id: 1, version: 1 })
    expect(await register(':.old:c', lamp('b'))).toMatchObject({ id: 2 })
    const { schema } = fieldsOf(await callApi('GET', '/subjects/:.old:a/versions/1?format=serialized'))
    const lookUp = (subject: string) =>
      callApi('POST', `/subjects/${subject}`, { schemaType: 'PROTOBUF', schema })
    expect(await lookUp(':.old:python')).toMatchObject({ id: 1 })
    expect(await lookUp(':.old:b')).toMatchObject({ error_code: 40403 })
  })
})
