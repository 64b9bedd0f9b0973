/** The REST API of the schema registry with a real cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '../base/logger.ts'
import { KafkaClient, type RunningCluster, startCluster, systemRuntime } from '../index.ts'
import { openRegistry, type RunningRegistry } from './open-registry.ts'

let cluster: RunningCluster
let registry: RunningRegistry

const open = () =>
  openRegistry({
    bootstrapServers: cluster.bootstrap.split(','),
    port: 0,
    runtime: systemRuntime,
    logger: silentLogger,
  })

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 })
  registry = await open()
})
afterAll(async () => {
  await registry.stop()
  await cluster.stop()
})

/** Returns the JSON response. An error response has `error_code`. */
async function call(method: string, path: string, body?: object, { port } = registry): Promise<unknown> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, {
    method,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  })
  const text = await response.text()
  return text === '' ? null : JSON.parse(text)
}

const record = (fields: readonly object[]) => ({
  schema: JSON.stringify({ type: 'record', name: 'R', fields }),
})
const id = { name: 'id', type: 'long' }
const note = { name: 'note', type: 'string' }
const optionalNote = { ...note, default: '' }

describe('subjects', () => {
  it('store a new version for each new schema, and reuse the id of an identical schema', async () => {
    expect(await call('POST', '/subjects/orders-value/versions', record([id]))).toMatchObject({
      id: 1,
      version: 1,
    })
    expect(await call('POST', '/subjects/orders-value/versions', record([id]))).toMatchObject({
      id: 1,
      version: 1,
    })
    const second = record([id, optionalNote])
    expect(await call('POST', '/subjects/orders-value/versions', second)).toMatchObject({ id: 2, version: 2 })
    expect(await call('POST', '/subjects/copy/versions', record([id]))).toMatchObject({ id: 1, version: 1 })
    expect(await call('GET', '/subjects')).toEqual(['copy', 'orders-value'])
    expect(await call('GET', '/subjects/orders-value/versions')).toEqual([1, 2])
    expect(await call('GET', '/schemas/ids/1')).toMatchObject({ schema: record([id]).schema })
    expect(await call('GET', '/schemas/ids/1/versions')).toHaveLength(2)
    expect(await call('POST', '/subjects/orders-value', record([id]))).toMatchObject({ id: 1, version: 1 })
  })

  it('reject an incompatible schema, and report the location and the reason', async () => {
    const incompatible = record([id, note, { name: 'total', type: 'int' }])
    const rejection = await call('POST', '/subjects/orders-value/versions', incompatible)
    expect(rejection).toMatchObject({ error_code: 409, message: expect.stringContaining('/fields/2') })
    const path = '/compatibility/subjects/orders-value/versions/latest'
    expect(await call('POST', path, incompatible)).toEqual({ is_compatible: false })
    expect(await call('POST', `${path}?verbose=true`, record([id, optionalNote]))).toEqual({
      is_compatible: true,
      messages: [],
    })
    expect(await call('PUT', '/config/orders-value', { compatibility: 'NONE' })).toEqual({
      compatibility: 'NONE',
    })
    expect(await call('POST', '/subjects/orders-value/versions', incompatible)).toMatchObject({
      id: 3,
      version: 3,
    })
  })

  it('can be soft-deleted and then permanently deleted, unless another schema refers to them', async () => {
    await call('POST', '/subjects/address/versions', {
      schema: JSON.stringify({ type: 'record', name: 'Address', fields: [] }),
    })
    const references = [{ name: 'Address', subject: 'address', version: 1 }]
    const customer = { ...record([{ name: 'home', type: 'Address' }]), references }
    expect(await call('POST', '/subjects/customer/versions', customer)).toMatchObject({ references })
    expect(await call('GET', '/subjects/address/versions/1/referencedby')).toHaveLength(1)
    expect(await call('DELETE', '/subjects/address')).toMatchObject({ error_code: 42206 })
    expect(await call('DELETE', '/subjects/customer')).toEqual([1])
    expect(await call('DELETE', '/subjects/customer')).toMatchObject({ error_code: 40404 })
    expect(await call('DELETE', '/subjects/customer/versions/1')).toMatchObject({ error_code: 40406 })
    expect(await call('GET', '/subjects/customer/versions')).toMatchObject({ error_code: 40401 })
    expect(await call('GET', '/subjects/customer/versions?deleted=true')).toEqual([1])
    expect(await call('DELETE', '/subjects/customer?permanent=true')).toEqual([1])
    expect(await call('GET', '/subjects/customer/versions?deleted=true')).toMatchObject({ error_code: 40401 })
  })

  it.each([
    ['GET', '/subjects/missing/versions', undefined, 40401],
    ['GET', '/subjects/orders-value/versions/99', undefined, 40402],
    ['GET', '/subjects/orders-value/versions/x', undefined, 42202],
    ['GET', '/schemas/ids/99999', undefined, 40403],
    ['POST', '/subjects/orders-value', record([{ name: 'x', type: 'int' }]), 40403],
    ['POST', '/subjects/a/versions', { schema: '{' }, 42201],
    ['POST', '/subjects/a/versions', { schema: '"int"', schemaType: 'XML' }, 42201],
    ['DELETE', '/subjects/orders-value?permanent=true', undefined, 40405],
    ['DELETE', '/subjects/orders-value/versions/1?permanent=true', undefined, 40407],
    ['POST', '/subjects/orders-value/versions', { ...record([id]), id: 77 }, 42207],
    ['POST', '/subjects/a%0Ab/versions', record([id]), 42208],
    ['POST', '/subjects/__GLOBAL/versions', record([id]), 42208],
    ['POST', '/subjects/:.staging:/versions', record([id]), 42208],
    ['GET', '/config/copy', undefined, 40408],
    ['GET', '/mode/copy', undefined, 40409],
    ['PUT', '/config', { compatibility: 'SOMETIMES' }, 42203],
    ['PUT', '/mode', { mode: 'SOMETIMES' }, 42204],
  ])('%s %s is rejected', async (method, path, body, code) => {
    expect(await call(method, path, body)).toMatchObject({ error_code: code })
  })

  it.each([
    ['JSON', '{"type":"object"}', '{"type":"string"}'],
    ['PROTOBUF', 'message M { required int32 a = 1; }', 'message M { required string a = 1; }'],
  ])('accept %s schemas and check their compatibility', async (schemaType, schema, incompatible) => {
    const path = `/subjects/${schemaType}/versions`
    expect(await call('POST', path, { schemaType, schema })).toMatchObject({ version: 1, schemaType })
    expect(await call('POST', path, { schemaType, schema: incompatible })).toMatchObject({ error_code: 409 })
  })

  it('can have slashes and Unicode in their names, and have separate schema ids in each context', async () => {
    const path = `/subjects/${encodeURIComponent('a/b größe')}/versions`
    expect(await call('POST', path, record([id]))).toMatchObject({ subject: 'a/b größe' })
    const staging = `/subjects/${encodeURIComponent(':.staging:orders-value')}/versions`
    expect(await call('POST', staging, record([note]))).toMatchObject({ id: 1 })
    expect(await call('GET', '/contexts')).toEqual(['.', '.staging'])
    expect(await call('DELETE', '/contexts/.staging')).toMatchObject({ error_code: 42211 })
    const subject = staging.replace('/versions', '')
    await call('DELETE', subject)
    await call('DELETE', `${subject}?permanent=true`)
    expect(await call('GET', '/contexts')).toEqual(['.', '.staging'])
    expect(await call('DELETE', '/contexts/.staging')).toBeNull()
    expect(await call('GET', '/contexts')).toEqual(['.'])
  })

  it('have the same GUID for the same schema in all contexts', async () => {
    const inContext = `/subjects/${encodeURIComponent(':.guids:copy')}/versions`
    const { guid } = (await call('POST', inContext, record([id]))) as { readonly guid: string }
    expect(guid).toMatch(/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/)
    expect(await call('GET', '/subjects/orders-value/versions/1')).toMatchObject({ guid })
    expect(await call('GET', `/schemas/guids/${guid}`)).toEqual({ guid, schema: record([id]).schema })
    expect(await call('GET', `/schemas/guids/${guid}/ids`)).toEqual([
      { context: '.', id: 1 },
      { context: '.guids', id: 1 },
    ])
    const unknown = guid.replace(/./g, (character) => (character === '-' ? '-' : '0'))
    expect(await call('GET', `/schemas/guids/${unknown}`)).toMatchObject({ error_code: 40403 })
  })

  it('can be registered and requested as a serialized Protobuf descriptor, as Python clients do', async () => {
    const schema = 'syntax = "proto3"; package shop; message Serialized { int64 id = 1; }'
    const path = '/subjects/serialized/versions'
    await call('POST', path, { schemaType: 'PROTOBUF', schema })
    const found = await call('GET', `${path}/1?format=serialized`)
    const serialized = String(Reflect.get(found as object, 'schema'))
    expect(Buffer.from(serialized, 'base64').toString()).toContain('Serialized')
    const registered = await call('POST', path, { schemaType: 'PROTOBUF', schema: serialized })
    expect(registered).toMatchObject({ version: 1, schema })
  })

  it('can have an alias, metadata and rules', async () => {
    const tagged = { ...record([id]), metadata: { properties: { owner: 'shop' } } }
    await call('PUT', '/config/tagged', { defaultMetadata: { properties: { stage: 'test' } } })
    expect(await call('POST', '/subjects/tagged/versions', tagged)).toMatchObject({
      metadata: { properties: { owner: 'shop', stage: 'test' } },
    })
    expect(await call('POST', '/subjects/tagged', tagged)).toMatchObject({ version: 1 })
    expect(await call('GET', '/subjects/tagged/metadata?key=stage&value=test')).toMatchObject({ version: 1 })
    expect(await call('GET', '/subjects/tagged/metadata?key=stage&value=live')).toMatchObject({
      error_code: 40402,
    })
    await call('PUT', '/config/old-name', { alias: 'tagged' })
    expect(await call('GET', '/subjects/old-name/versions')).toEqual([1])
    expect(await call('GET', '/schemas?subjectPrefix=old-&aliases=true')).toMatchObject([
      { subject: 'tagged' },
    ])
    const rule = { name: 'check', type: 'CEL', kind: 'CONDITION', mode: 'WRITE', expr: 'true' }
    const withRules = (...domainRules: object[]) => ({ ...record([id]), ruleSet: { domainRules } })
    expect(await call('POST', '/subjects/ruled/versions', withRules(rule, rule))).toMatchObject({
      error_code: 42210,
    })
    await call('POST', '/subjects/ruled/versions', withRules(rule))
    expect(await call('GET', '/schemas?ruleType=CEL')).toMatchObject([{ subject: 'ruled' }])
  })

  it('accept new properties in open JSON Schemas if the policy is LENIENT', async () => {
    const schema = (...names: string[]) => ({
      schemaType: 'JSON',
      schema: JSON.stringify({
        type: 'object',
        properties: Object.fromEntries(names.map((name) => [name, { type: 'string' }])),
      }),
    })
    const path = '/subjects/lenient/versions'
    await call('POST', path, schema('a'))
    expect(await call('POST', path, schema('a', 'b'))).toMatchObject({ error_code: 409 })
    await call('PUT', '/config/lenient', { compatibilityPolicy: 'LENIENT' })
    expect(await call('POST', path, schema('a', 'b'))).toMatchObject({ version: 2 })
  })

  it('match a schema with reordered attributes only with normalize=true', async () => {
    await call('POST', '/subjects/ordered/versions', {
      schemaType: 'JSON',
      schema: '{"type":"string","title":"a"}',
    })
    const reordered = { schemaType: 'JSON', schema: '{"title":"a","type":"string"}' }
    expect(await call('POST', '/subjects/ordered', reordered)).toMatchObject({ error_code: 40403 })
    expect(await call('POST', '/subjects/ordered?normalize=true', reordered)).toMatchObject({ version: 1 })
    await call('PUT', '/config/ordered', { normalize: true })
    expect(await call('POST', '/subjects/ordered/versions', reordered)).toMatchObject({ version: 1 })
  })

  it('reject an invalid config with a message that names the setting', async () => {
    expect(await call('PUT', '/config/ordered', { compatibilityPolicy: 'LOGICAL' })).toMatchObject({
      message: expect.stringContaining('compatibilityPolicy'),
    })
  })

  it('keep imported ids and versions, but an import cannot replace a schema', async () => {
    const base = '/contexts/.imported'
    await call('PUT', `${base}/mode`, { mode: 'IMPORT' })
    const add = (subject: string, body: object) => call('POST', `${base}/subjects/${subject}/versions`, body)
    expect(await add('a', { ...record([id]), id: 40, version: 3 })).toMatchObject({ id: 40, version: 3 })
    expect(await add('b', { ...record([id]), id: 40, version: 1 })).toMatchObject({ id: 40, version: 1 })
    expect(await add('c', { ...record([note]), id: 40, version: 1 })).toMatchObject({ error_code: 42205 })
    expect(await add('a', { ...record([note]), id: 41, version: 3 })).toMatchObject({ error_code: 42205 })
    await call('PUT', `${base}/mode`, { mode: 'READWRITE' })
    expect(await add('c', record([note]))).toMatchObject({ id: 41 })
  })

  it('lose their mode overrides when a mode is set recursively', async () => {
    await call('PUT', '/mode/lenient', { mode: 'READONLY' })
    expect(await call('POST', '/subjects/lenient/versions', record([id]))).toMatchObject({
      error_code: 42205,
    })
    await call('PUT', '/mode?recursive=true', { mode: 'READWRITE' })
    expect(await call('GET', '/mode/lenient')).toMatchObject({ error_code: 40409 })
  })
})

describe('metadata of the registry', () => {
  it('contains the id of the cluster', async () => {
    expect(await call('GET', '/v1/metadata/id')).toMatchObject({
      scope: { clusters: { 'kafka-cluster': expect.stringMatching(/^.{22}$/) } },
    })
    expect(await call('GET', '/v1/metadata/version')).toHaveProperty('version')
    expect(await call('GET', '/v1/metadata/deployment')).toEqual({ attributes: [] })
  })
})

describe('bad input', () => {
  const post = async (body: string) => {
    const response = await fetch(`http://127.0.0.1:${registry.port}/subjects/bad/versions`, {
      method: 'POST',
      body,
    })
    return response.json()
  }

  it('is rejected with a specific error code', async () => {
    expect(await post('{"schema"')).toMatchObject({ error_code: 400 })
    expect(await post('{}')).toMatchObject({ error_code: 42201 })
    expect(await post('"'.padEnd(5_000_000, 'x'))).toMatchObject({ error_code: 42209 })
    const references = [{ name: 'Bad', subject: 'bad', version: 1 }]
    expect(await post(JSON.stringify({ ...record([id]), references }))).toMatchObject({ error_code: 42201 })
    const cyclic = { schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; import "self.proto"; message M {}' }
    expect(await post(JSON.stringify(cyclic))).toMatchObject({ error_code: 42201 })
  })

  it('is detected if references form a cycle', async () => {
    const base = '/contexts/.cyclic'
    const file = (name: string, imported: string, version: number) => ({
      schemaType: 'PROTOBUF',
      schema: `syntax = "proto3"; import "${imported}.proto"; message ${name.toUpperCase()} {}`,
      references: [{ name: `${imported}.proto`, subject: imported, version }],
    })
    await call('POST', `${base}/subjects/a/versions`, { schemaType: 'PROTOBUF', schema: 'message A {}' })
    // Version -1 is the latest version, so the second version of `a` would import itself through `b`.
    expect(await call('POST', `${base}/subjects/b/versions`, file('b', 'a', -1))).toMatchObject({
      references: [{ subject: 'a', version: 1 }],
    })
    expect(await call('POST', `${base}/subjects/a/versions`, file('a', 'b', 1))).toMatchObject({
      error_code: 42201,
    })
  })

  it('is not confused with a valid schema that is large and recursive', async () => {
    const fields = Array.from({ length: 12_000 }, (_, index) => ({
      name: `field${index}`,
      type: 'string',
      doc: 'x'.repeat(50),
    }))
    const large = record([{ name: 'next', type: ['null', 'R'], default: null }, ...fields])
    expect(large.schema.length).toBeGreaterThan(1_000_000)
    expect(await call('POST', '/subjects/large/versions', large)).toMatchObject({ version: 1 })
    expect(await call('POST', '/subjects/large', large)).toMatchObject({ version: 1 })
  })
})

describe('two registries of one cluster', () => {
  it('give each schema its own id, even when they write at the same time', async () => {
    const other = await open()
    const register = (index: number) =>
      call(
        'POST',
        `/subjects/parallel-${index}/versions`,
        record([{ name: `f${index}`, type: 'int' }]),
        index % 2 ? other : registry,
      )
    const results = await Promise.all(Array.from({ length: 12 }, (_, index) => register(index)))
    const ids = results.map((result) => Reflect.get(result as object, 'id'))
    expect(results.filter((result) => 'error_code' in (result as object))).toEqual([])
    expect(new Set(ids).size).toBe(12)
    expect(Math.max(...ids) - Math.min(...ids)).toBe(11) // one sequence without gaps
    await expect
      .poll(() => call('GET', '/subjects?subjectPrefix=parallel-', undefined, other))
      .toHaveLength(12)
    await other.stop()
  })

  it("read the schemas of other registries after a restart, in Confluent's format", async () => {
    await registry.stop()
    registry = await open()
    expect(await call('GET', '/subjects/orders-value/versions')).toEqual([1, 2, 3])
    const client = new KafkaClient({
      bootstrapServers: [cluster.bootstrap],
      clientId: 'test',
      runtime: systemRuntime,
    })
    const consumer = client.consumer()
    consumer.assign([{ topic: '_schemas', partition: 0, offset: 'earliest' }])
    const [first] = await consumer.poll({ maxWaitMs: 10_000 })
    expect(JSON.parse(String(first?.key))).toEqual({
      keytype: 'SCHEMA',
      subject: 'orders-value',
      version: 1,
      magic: 1,
    })
    expect(JSON.parse(String(first?.value))).toEqual({
      subject: 'orders-value',
      version: 1,
      id: 1,
      schema: record([id]).schema,
      deleted: false,
    })
    await client.close()
  })
})

describe('a new version', () => {
  it('is created by a change of tags', async () => {
    await call('POST', '/subjects/personal/versions', record([note]))
    const tags = [{ schemaEntity: { entityPath: 'R.note', entityType: 'sr_field' }, tags: ['PII'] }]
    const path = '/subjects/personal/versions/latest'
    expect(await call('POST', `${path}/tags`, { tagsToAdd: tags })).toMatchObject({ version: 2 })
    expect(await call('GET', `${path}?findTags=PII`)).toMatchObject({ schemaTags: tags })
    expect(await call('POST', `${path}/tags`, { tagsToRemove: tags })).toMatchObject({
      version: 3,
      ...record([note]),
    })
    expect(await call('POST', `${path}/tags`, { tagsToAdd: 'PII' })).toMatchObject({ error_code: 42201 })
  })

  it('cannot have the Protobuf field number 0', async () => {
    const body = { schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; message M { int32 a = 0; }' }
    expect(await call('POST', '/subjects/zero/versions', body)).toMatchObject({ error_code: 42201 })
  })

  it('cannot overwrite an existing version', async () => {
    const path = '/subjects/numbered/versions'
    await call('POST', path, record([id]))
    const next = record([id, optionalNote])
    expect(await call('POST', path, { ...next, version: 1 })).toMatchObject({ error_code: 42201 })
    expect(await call('POST', path, { ...next, version: 0 })).toMatchObject({ version: 2 })
  })
})

describe('a context in the URL', () => {
  it('has its own subjects, ids, references and settings', async () => {
    const base = '/contexts/.team'
    const tax = { schema: '{"type":"record","name":"Tax","fields":[]}' }
    const references = [{ name: 'Tax', subject: 'tax', version: 1 }]
    const bill = { ...record([{ name: 'tax', type: 'Tax' }]), references }
    expect(await call('POST', `${base}/subjects/tax/versions`, tax)).toMatchObject({ id: 1 })
    expect(await call('POST', `${base}/subjects/bill/versions`, bill)).toMatchObject({ id: 2 })
    expect(await call('GET', `${base}/subjects`)).toEqual([':.team:bill', ':.team:tax'])
    expect(await call('GET', `${base}/schemas/ids/2`)).toMatchObject(bill)
    expect(
      await call('GET', `${base}/schemas/ids/2?referenceFormat=qualified&format=resolved`),
    ).toMatchObject({
      references: [{ subject: ':.team:tax' }],
      schema: expect.stringContaining('"name":"Tax"'),
    })
    expect(await call('DELETE', `${base}/subjects/tax`)).toMatchObject({ error_code: 42206 })
    const globalConfig = await call('GET', '/config')
    await call('PUT', `${base}/config`, { compatibility: 'FORWARD_TRANSITIVE' })
    expect(await call('GET', '/config/:.team:')).toMatchObject({ compatibilityLevel: 'FORWARD_TRANSITIVE' })
    expect(await call('GET', '/config')).toEqual(globalConfig)
  })
})
