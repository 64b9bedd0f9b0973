/** Tests the `schemasService` service with a real cluster and its registry. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { RunningCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { AppError } from '#contract/errors'
import type { DraftImpact, SchemaText } from '#contract/kafka/schemas'
import type { ConnectionId } from '#contract/values'
import { APP_WORKERS } from '../../electron/runtime/app-workers.ts'
import { ServiceThread } from '../../electron/runtime/service-thread.ts'
import { schemasContract } from '../../electron/services/schemas/schemas-contract.ts'
import { createSchemasService } from '../../electron/services/schemas/schemas-service.ts'
import { createConnections, PLAINTEXT_SETTINGS } from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const connections = createConnections(dataDirectory)
const thread = new ServiceThread({
  entry: APP_WORKERS.schemaReader,
  contract: schemasContract,
  logger: silentLogger,
})
const schemasService = createSchemasService(connections, thread)
const context = () => ({ signal: new AbortController().signal })

let cluster: RunningCluster
let connectionId: ConnectionId

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  connectionId = await saveConnectionWithRegistry(cluster.schemaRegistry ?? null)
})
afterAll(async () => {
  await thread.dispose()
  await connections.dispose()
  await cluster.stop()
})

async function saveConnectionWithRegistry(
  schemaRegistry: string | null,
  bootstrapServers = cluster.bootstrap,
): Promise<ConnectionId> {
  const savedConnection = await connections.service.save(
    {
      name: `registry ${schemaRegistry}`,
      bootstrapServers,
      color: 1,
      environment: 'development',
      guard: 'open',
      ...PLAINTEXT_SETTINGS,
      schemaRegistry,
    },
    context(),
  )
  return savedConnection.id as ConnectionId // the cast is safe, because the service returns a valid connection id
}

const avroRecordSchema = (name: string, ...fields: readonly object[]): SchemaText => ({
  type: 'AVRO',
  text: JSON.stringify({ type: 'record', name, fields }, null, 2),
  references: [],
})
const idField = { name: 'id', type: 'long' }
const zipField = { name: 'zip', type: 'string' }
const noteField = { name: 'note', type: 'string' }

const adminClient = () => connections.client(connectionId).admin

async function callRegistry(method: string, pathname: string, body?: object): Promise<void> {
  const response = await fetch(`${cluster.schemaRegistry}/${pathname}`, {
    method,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  })
  expect([response.status, await response.text()]).toEqual([200, expect.anything()])
}

function registerSchema(subject: string, { type, text, references }: SchemaText): Promise<void> {
  return callRegistry('POST', `subjects/${subject}/versions`, { schemaType: type, schema: text, references })
}

describe('the schemas service', () => {
  it('lists subjects and returns their details, even if one of the requested subjects does not exist', async () => {
    await registerSchema('address', avroRecordSchema('Address', zipField))
    const homeField = { name: 'home', type: 'Address' }
    const references = [{ name: 'Address', subject: 'address', version: 1 }]
    await registerSchema('customers-value', {
      ...avroRecordSchema('Customer', idField, homeField),
      references,
    })
    await adminClient().createTopics([{ name: 'customers', partitionCount: 1, replicationFactor: 1 }])
    await callRegistry('PUT', 'config/customers-value', { compatibility: 'FULL' })
    const { subjects, compatibility } = await schemasService.list(
      { connectionId, withDeleted: false },
      context(),
    )
    expect({ subjects, compatibility }).toEqual({
      subjects: ['address', 'customers-value'],
      compatibility: 'BACKWARD',
    })
    const names = ['customers-value', 'missing', 'address']
    await expect(schemasService.details({ connectionId, subjects: names }, context())).resolves.toMatchObject(
      [
        { topics: ['customers'], compatibility: 'FULL', isCompatibilityInherited: false, error: null },
        { error: 'The subject missing does not exist.' },
        { latestVersion: 1, referencedByCount: 1, isCompatibilityInherited: true, error: null },
      ],
    )
  })

  it('finds subjects by a field and by a schema id', async () => {
    const search = async (text: string) =>
      (await schemasService.search({ connectionId, text }, context())).map(({ subject, match }) => [
        subject,
        match,
      ])
    await expect(search('ZIP')).resolves.toEqual([['address', 'zip']])
    await expect(search('hom')).resolves.toEqual([['customers-value', 'home']])
    await expect(search('1')).resolves.toEqual([['address', 'id 1']])
    await expect(search('nothing')).resolves.toEqual([])
  })

  it('checks an edited schema against all compatibility levels, and reports the position and a suggested fix for each problem', async () => {
    const draft = avroRecordSchema('Address', zipField, { name: 'city', type: 'string' })
    const checkResult = await schemasService.check({ connectionId, subject: 'address', draft }, context())
    if (checkResult.type !== 'valid') throw new AppError('internal', checkResult.message)
    expect(checkResult.changes).toEqual([{ path: 'city', change: 'added', before: null, after: 'string' }])
    expect(checkResult.levels.map(({ level, problemCount }) => [level, problemCount])).toEqual([
      ['NONE', 0],
      ['BACKWARD', 1],
      ['BACKWARD_TRANSITIVE', 1],
      ['FORWARD', 0],
      ['FORWARD_TRANSITIVE', 0],
      ['FULL', 1],
      ['FULL_TRANSITIVE', 1],
    ])
    expect(checkResult.levels[1]?.problems[0]).toMatchObject({
      version: 1,
      position: { line: 10, column: 15 },
      fix: { label: 'Add a default to city', edit: { text: ', "default": ""' } },
    })
    const invalidDraft = { ...draft, text: '{"type": "record",\n  "name" "Address"}' }
    await expect(
      schemasService.check({ connectionId, subject: 'address', draft: invalidDraft }, context()),
    ).resolves.toEqual({
      type: 'invalid',
      message: 'A colon is expected here.',
      position: { line: 2, column: 10 },
    })
  })

  it('compares versions, and shows deleted versions', async () => {
    const subject = 'compared'
    await registerSchema(
      subject,
      avroRecordSchema('Order', idField, { name: 'note', type: 'string', default: '' }),
    )
    await registerSchema(
      subject,
      avroRecordSchema('Order', idField, { name: 'text', aliases: ['note'], type: 'string', default: 'x' }),
    )
    const comparison = await schemasService.compare({ connectionId, subject, from: 1, to: 2 }, context())
    expect(comparison.changes).toEqual([
      { path: 'text', change: 'renamed', before: 'note', after: 'text' },
      { path: 'text', change: 'default', before: '""', after: '"x"' },
    ])
    await callRegistry('DELETE', `subjects/${subject}/versions/1`)
    await expect(schemasService.versions({ connectionId, subject }, context())).resolves.toMatchObject([
      { version: 2, isDeleted: false },
      { version: 1, isDeleted: true },
    ])
  })

  it('decodes existing records with an edited schema, and estimates the group lag for each schema version', async () => {
    const subject = 'payments-value'
    const schemaV1 = avroRecordSchema('Payment', idField, {
      name: 'card',
      type: ['null', 'string'],
      default: null,
    })
    const schemaV2 = avroRecordSchema('Payment', idField)
    await registerSchema(subject, schemaV1)
    await registerSchema(subject, schemaV2)
    await adminClient().createTopics([{ name: 'payments', partitionCount: 2, replicationFactor: 1 }])
    const versions = await schemasService.versions({ connectionId, subject }, context())
    const schemaIdOfVersion = (version: number) =>
      versions.find((candidate) => candidate.version === version)?.id ?? 0
    const producer = connections.client(connectionId).producer()
    const send = (schema: SchemaText, schemaId: number, payment: object) => {
      const value = withSchemaFrame(
        schemaId,
        openSchemaCodec({ ...schema, references: [] }).encode(JSON.stringify(payment)),
      )
      return producer.send({ topic: 'payments', partition: 0, key: null, value })
    }
    for (let index = 0; index < 30; index += 1)
      await send(schemaV1, schemaIdOfVersion(1), { id: index, card: index < 10 ? null : '4242' })
    for (let index = 0; index < 10; index += 1) await send(schemaV2, schemaIdOfVersion(2), { id: index })
    await producer.close()

    const draft = avroRecordSchema('Payment', idField, noteField, {
      name: 'country',
      type: 'string',
      default: 'DE',
    })
    const impactUpdates: DraftImpact[] = []
    const input = { connectionId, subject, draft, recordCount: 1_000 }
    for await (const impactUpdate of schemasService.impact(input, context())) impactUpdates.push(impactUpdate)
    expect(impactUpdates.at(-1)).toEqual({
      topics: ['payments'],
      readCount: 40,
      failedCount: 40,
      failure: expect.stringContaining('note'),
      fields: [
        { path: 'note', effect: 'missingWithoutDefault', records: 40, example: null },
        { path: 'card', effect: 'lost', records: 20, example: '"4242"' },
        { path: 'country', effect: 'defaulted', records: 40, example: '"DE"' },
      ],
    })

    await adminClient().alterGroupOffsets('billing', [
      { topic: 'payments', partition: 0, offset: 5 },
      { topic: 'payments', partition: 1, offset: 0 },
    ])
    await expect(schemasService.usage({ connectionId, subject }, context())).resolves.toEqual({
      references: [],
      referencedBy: [],
      topics: ['payments'],
      groups: [
        {
          groupId: 'billing',
          topic: 'payments',
          lagRecords: 35,
          versions: [
            { version: 2, records: 10 },
            { version: 1, records: 25 },
          ],
        },
      ],
    })
    await expect(
      schemasService.usage({ connectionId, subject: 'address' }, context()),
    ).resolves.toMatchObject({
      referencedBy: [{ subject: 'customers-value', version: 1 }],
      groups: [],
    })
    const inferredSchema = await schemasService.inferSchema(
      { connectionId, topic: 'payments', type: 'JSON' },
      context(),
    )
    expect(JSON.parse(inferredSchema.text)).toMatchObject({
      properties: { id: { type: 'integer' } },
      required: ['id'],
    })
    await expect(
      schemasService.inferSchema({ connectionId, topic: 'customers', type: 'AVRO' }, context()),
    ).rejects.toMatchObject({ code: 'not-found' })
  })

  it('finds the topics and records of subjects that use a record name strategy, even if the records identify their schema by GUID', async () => {
    await adminClient().createTopics([{ name: 'events', partitionCount: 1, replicationFactor: 1 }])
    const producer = connections.client(connectionId).producer()
    const sendWithGuid = async (subject: string, schema: SchemaText, text: string) => {
      await registerSchema(subject, schema)
      const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions/1`)
      const { guid } = (await response.json()) as { guid: string } // the registry API documents this response shape
      const frame = Buffer.from(`01${guid.replaceAll('-', '')}`, 'hex')
      const value = openSchemaCodec({ ...schema, references: [] }).encode(text)
      const headers = [{ key: '__value_schema_id', value: frame }]
      await producer.send({ topic: 'events', partition: 0, key: Buffer.from('k'), value, headers })
    }
    await sendWithGuid('Opened', avroRecordSchema('Opened', idField, noteField), '{"id":1,"note":"a"}')
    await sendWithGuid('events-Closed', avroRecordSchema('Closed', zipField), '{"zip":"8001"}')
    await producer.close()
    await adminClient().alterGroupOffsets('audit', [{ topic: 'events', partition: 0, offset: 0 }])
    // A different address gets a new client, so that the records sampled in earlier tests are not reused.
    const newConnectionId = await saveConnectionWithRegistry(
      `${cluster.schemaRegistry}/`,
      cluster.bootstrap.replace('127.0.0.1', 'localhost'),
    )
    for (const subject of ['Opened', 'events-Closed'])
      await expect(
        schemasService.usage({ connectionId: newConnectionId, subject }, context()),
      ).resolves.toMatchObject({
        topics: ['events'],
        groups: [{ groupId: 'audit', lagRecords: 2, versions: [{ version: 1, records: 1 }] }],
      })
    const input = {
      connectionId: newConnectionId,
      subject: 'Opened',
      draft: avroRecordSchema('Opened', idField),
      recordCount: 10,
    }
    const impactUpdates: DraftImpact[] = []
    for await (const impactUpdate of schemasService.impact(input, context())) impactUpdates.push(impactUpdate)
    expect(impactUpdates.at(-1)).toMatchObject({
      readCount: 1,
      failedCount: 0,
      fields: [{ path: 'note', effect: 'lost', records: 1 }],
    })
  })
})

it.each(['', ':.staging:'])(
  'takes a newer reference for a change, and warns about it, in the context "%s"',
  async (prefix) => {
    for (const logicalType of ['timestamp-millis', 'timestamp-micros'])
      await registerSchema(
        `${prefix}stamp${prefix.length}`,
        avroRecordSchema('Stamp', { name: 'at', type: { type: 'long', logicalType } }),
      )
    const subject = `${prefix}stamped`
    const draftWith = (version: number) => ({
      ...avroRecordSchema('Stamped', { name: 'stamp', type: 'Stamp' }),
      references: [{ name: 'Stamp', subject: `stamp${prefix.length}`, version }],
    })
    const check = (version: number) =>
      schemasService.check({ connectionId, subject, draft: draftWith(version) }, context())
    await registerSchema(subject, draftWith(1))
    expect(await check(1)).toMatchObject({ sameAsVersion: 1 })
    expect(await check(2)).toMatchObject({
      sameAsVersion: null,
      verdict: { isAccepted: true },
      levels: [0, 1, 1, 2, 2, 2, 2].map((warningCount) => ({ problemCount: 0, warningCount })),
    })
  },
)

it('does not answer with the versions that a subject had before it was created again', async () => {
  const input = { connectionId, subject: 'recreated' }
  for (const name of ['First', 'Second']) {
    const draft = avroRecordSchema(name, idField)
    await registerSchema(input.subject, draft)
    expect(await schemasService.check({ ...input, draft }, context())).toMatchObject({ sameAsVersion: 1 })
    for (const query of ['', '?permanent=true']) await callRegistry('DELETE', `subjects/recreated${query}`)
  }
  await registerSchema(input.subject, avroRecordSchema('Third', idField))
  expect(await schemasService.versions(input, context())).toMatchObject([
    { text: expect.stringContaining('Third') },
  ])
})

it('notices a re-created subject in the list, and below an unchanged latest version', async () => {
  const subject = 'reborn'
  const recreate = async (...names: string[]) => {
    for (const query of ['', '?permanent=true']) await callRegistry('DELETE', `subjects/${subject}${query}`)
    for (const name of names) await registerSchema(subject, schemaWith(name))
  }
  const schemaWith = (name: string) => avroRecordSchema('Reborn', { name, type: 'int', default: 0 })
  const readVersions = () => schemasService.versions({ connectionId, subject }, context())
  // The second subject keeps the id of the latest schema in use.
  for (const name of [subject, 'keeper']) await registerSchema(name, schemaWith('latest'))
  for (const name of ['first', 'second']) {
    await recreate(name, 'latest')
    expect.soft((await readVersions())[1]?.text).toContain(name)
  }
  await recreate('third')
  const [details] = await schemasService.details({ connectionId, subjects: [subject] }, context())
  expect(await readVersions()).toMatchObject([{ id: details?.latestId }])
})

it('keeps a reference from a context to the default context', async () => {
  const input = { connectionId, subject: ':.staging:outer' }
  const references = [{ name: 'Inner', subject: ':.:inner', version: 1 }]
  const draft = { ...avroRecordSchema('Outer', { name: 'inner', type: 'Inner' }), references }
  await registerSchema('inner', avroRecordSchema('Inner', idField))
  await registerSchema(input.subject, draft)
  expect(await schemasService.versions(input, context())).toMatchObject([{ references }])
  expect(await schemasService.check({ ...input, draft }, context())).toMatchObject({ sameAsVersion: 1 })
})

it('does not call a respelled schema the same version, because the registry would add it', async () => {
  const subject = 'respelled'
  const toDraft = (type: string): SchemaText => ({
    type: 'PROTOBUF',
    text: `syntax = "proto3"; package p; message M { ${type} next = 1; }`,
    references: [],
  })
  await registerSchema(subject, toDraft('.p.M'))
  expect(await schemasService.check({ connectionId, subject, draft: toDraft('M') }, context())).toMatchObject(
    {
      sameAsVersion: null,
      changes: [],
      caveats: [{ code: 'hint', message: expect.stringMatching(/version 1 .*spelling/) }],
    },
  )
  await registerSchema(subject, toDraft('M'))
  expect(await schemasService.versions({ connectionId, subject }, context())).toHaveLength(2)
})

describe('schemas that import each other', () => {
  const proto = (body: string) => `syntax = "proto3"; package set; ${body}`
  const money = (fields: string) => proto(`message Money { ${fields} }`)
  const order = (fields: string) =>
    proto(`import "set/money.proto"; message Order { Money total = 1; ${fields} }`)
  const references = (version: number) => [{ name: 'set/money.proto', subject: 'set-money', version }]
  const registerProto = (subject: string, schema: string, rest = {}) =>
    callRegistry('POST', `subjects/${subject}/versions`, { schemaType: 'PROTOBUF', schema, ...rest })
  const checkFiles = async (type: SchemaText['type'], texts: Record<string, string>) => {
    const files = Object.entries(texts).map(([name, text]) => ({ path: `/repo/set/${name}`, type, text }))
    return (await schemasService.checkFiles({ connectionId, files }, context())).map(({ subject, check }) => {
      if (check.type === 'invalid') return `${subject} invalid`
      const problemCount = check.levels.find(({ level }) => level === check.level)?.problemCount
      return `${subject} ${check.sameAsVersion === null ? `has ${problemCount} problems` : 'is registered'}`
    })
  }

  beforeAll(async () => {
    await registerProto('set-money', money('int64 units = 1;'))
    await registerProto('set-sales-value', order('string id = 2;'), { references: references(1) })
  })

  it.each([
    ['int64 units = 1;', 'string id = 2;', ['set-sales-value is registered', 'set-money is registered']],
    [
      'int64 units = 1; message Tax {}',
      'Money.Tax tax = 3;',
      ['set-sales-value has 0 problems', 'set-money has 0 problems'],
    ],
    [
      'int64 units = 1; bool net = 2;',
      'int64 id = 2;',
      ['set-sales-value has 1 problems', 'set-money has 0 problems'],
    ],
    ['string units = 1;', 'string id = 2;', ['set-sales-value has 1 problems', 'set-money has 1 problems']],
    ['int64 units = ;', 'string id = 2;', ['set-sales-value invalid', 'set-money invalid']],
  ])('checks an import with "%s" together with "%s"', async (moneyFields, orderFields, expected) => {
    expect(
      await checkFiles('PROTOBUF', { 'order.proto': order(orderFields), 'money.proto': money(moneyFields) }),
    ).toEqual(expected)
  })

  it('takes a missing import from the registry, and refuses a cycle', async () => {
    expect(await checkFiles('PROTOBUF', { 'order.proto': order('string id = 2;') })).toEqual([
      'set-sales-value is registered',
    ])
    const cycle = { 'a.proto': proto('import "b.proto";'), 'b.proto': proto('import "a.proto";') }
    expect(await checkFiles('PROTOBUF', cycle)).toEqual(['null invalid', 'null invalid'])
  })

  it('resolves Avro names and JSON Schema references among new files', async () => {
    const expected = ['null has 0 problems', 'null has 0 problems']
    const outer = avroRecordSchema('set.Outer', { name: 'inner', type: ['null', 'Inner'] }, idField).text
    expect(
      await checkFiles('AVRO', { 'x.avsc': outer, 'y.avsc': avroRecordSchema('set.Inner', idField).text }),
    ).toEqual(expected)
    const json = { 'x.json': '{"properties":{"a":{"$ref":"../set/y.json"}}}', 'y.json': '{"type":"object"}' }
    expect(await checkFiles('JSON', json)).toEqual(expected)
  })

  const listObjections = async (type: SchemaText['type'], texts: Record<string, string>) => {
    const files = Object.entries(texts).map(([name, text]) => ({ path: `/repo/set/${name}`, type, text }))
    return (await schemasService.checkFiles({ connectionId, files }, context())).map(
      ({ subject, check }) =>
        `${subject} ${check.type === 'invalid' ? check.message : check.objections.length}`,
    )
  }

  it('objects to a file without a subject, unless a checked file imports it', async () => {
    await registerProto(':.staging:set-bills-value', proto('message Bill { int64 total = 1; }'))
    const tax = proto('message Tax { int64 units = 1; }')
    const bill = proto('import "tax.proto"; message Bill { int64 total = 1; Tax tax = 2; }')
    expect(await listObjections('PROTOBUF', { 'bill.proto': bill, 'tax.proto': tax })).toEqual([
      ':.staging:set-bills-value 0',
      'null 0',
    ])
    expect(await listObjections('PROTOBUF', { 'tax.proto': tax })).toEqual(['null 1'])
  })

  it('finds the subject of a renamed record only by its alias or by the name of its file', async () => {
    await callRegistry('POST', 'subjects/set-trips-value/versions', {
      schema: avroRecordSchema('set.Trip', idField).text,
    })
    const renamed = avroRecordSchema('set.Journey', idField).text
    const aliased = JSON.stringify({ ...JSON.parse(renamed), aliases: ['Trip'] })
    expect(
      await listObjections('AVRO', {
        'a.avsc': renamed,
        'b.avsc': aliased,
        'set-trips.schema.json': aliased,
      }),
    ).toEqual(['null 1', 'set-trips-value 0', 'set-trips-value 0'])
  })

  it.each([
    ['JSON', '{ "type": "string", "maxLength": 152 }', '{"type":"string","maxLength":153}'],
    ['AVRO', '{ "type": "map", "values": { "type": "float" } }', '{"type":"map","values":"double"}'],
    ['PROTOBUF', proto('// no types'), proto('message Later {}')],
  ] as const)(
    'matches a nameless %s file to each subject that has its content',
    async (type, text, later) => {
      const [first, second] = [`set-${type}-a`, `set-${type}-b`]
      for (const [subject, schema] of [
        [first, text],
        [first, later],
        [second, text],
      ])
        await callRegistry('POST', `subjects/${subject}/versions`, { schemaType: type, schema })
      const results = await schemasService.checkFiles(
        { connectionId, files: [{ path: '/repo/nameless', type, text }] },
        context(),
      )
      expect(new Set(results.map(({ subject }) => subject))).toEqual(new Set([first, second]))
      expect(results).toMatchObject([{ check: { sameAsVersion: 1 } }, { check: { sameAsVersion: 1 } }])
      expect(results.find(({ subject }) => subject === second)).toMatchObject({ check: { objections: [] } })
    },
  )

  it('finds the topics of a subject that others import', async () => {
    await registerProto('set-cents', proto('message Cents { int64 units = 1; }'))
    const importing = (name: string, subject: string) => ({ references: [{ name, subject, version: 1 }] })
    await registerProto(
      'set-fee',
      proto('import "c.proto"; message Fee { Cents net = 1; }'),
      importing('c.proto', 'set-cents'),
    )
    await registerProto(
      'tolls-value',
      proto('import "f.proto"; message Toll { Fee fee = 1; }'),
      importing('f.proto', 'set-fee'),
    )
    await adminClient().createTopics([{ name: 'tolls', partitionCount: 1, replicationFactor: 1 }])
    expect(await schemasService.usage({ connectionId, subject: 'set-cents' }, context())).toMatchObject({
      referencedBy: [{ subject: 'set-fee', version: 1 }],
      topics: ['tolls'],
    })
  })

  it('judges a draft whose reference an earlier draft of a plan adds', async () => {
    const schema: SchemaText = { type: 'PROTOBUF', text: money('string units = 1;'), references: [] }
    const draft = { ...schema, text: order('string id = 2;'), references: references(2) }
    const input = {
      connectionId,
      subject: 'set-sales-value',
      draft,
      earlierDrafts: [{ subject: 'set-money', schema }],
    }
    expect(await schemasService.check(input, context())).toMatchObject({
      verdict: null,
      levels: expect.arrayContaining([expect.objectContaining({ level: 'BACKWARD', problemCount: 1 })]),
    })
  })
})
