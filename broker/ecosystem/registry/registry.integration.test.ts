/** Tests the REST API of the schema registry against a real cluster. */

import { setImmediate as nextEventLoopTurn } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { KafkaClient } from '../../client/index.ts'
import type { RunningCluster } from '../../launch/index.ts'
import { systemRuntime } from '../../system/index.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import type { OpenService } from '../service.ts'
import { openRegistry } from './open-registry.ts'
import { callRegistry } from './testing/call-registry.ts'

let cluster: RunningCluster
let registry: OpenService

const openTestRegistry = () =>
  openRegistry({
    bootstrapServers: cluster.bootstrap.split(','),
    port: 0,
    runtime: systemRuntime,
    logger: silentLogger,
  })

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  registry = await openTestRegistry()
})
afterAll(async () => {
  await registry.stop()
  await cluster.stop()
})

const callApi = (method: string, path: string, body?: object, { port } = registry) =>
  callRegistry(method, `http://127.0.0.1:${port}${path}`, body)

const avroRecord = (fields: readonly object[]) => ({
  schema: JSON.stringify({ type: 'record', name: 'R', fields }),
})
const idField = { name: 'id', type: 'long' }
const noteField = { name: 'note', type: 'string' }
const optionalNoteField = { ...noteField, default: '' }

describe('subjects', () => {
  it('store a new version for each new schema, and reuse the id of an identical schema', async () => {
    expect(await callApi('POST', '/subjects/orders-value/versions', avroRecord([idField]))).toMatchObject({
      id: 1,
      version: 1,
    })
    expect(await callApi('POST', '/subjects/orders-value/versions', avroRecord([idField]))).toMatchObject({
      id: 1,
      version: 1,
    })
    const secondSchema = avroRecord([idField, optionalNoteField])
    expect(await callApi('POST', '/subjects/orders-value/versions', secondSchema)).toMatchObject({
      id: 2,
      version: 2,
    })
    expect(await callApi('POST', '/subjects/copy/versions', avroRecord([idField]))).toMatchObject({
      id: 1,
      version: 1,
    })
    expect(await callApi('GET', '/subjects')).toEqual(['copy', 'orders-value'])
    expect(await callApi('GET', '/subjects/orders-value/versions')).toEqual([1, 2])
    expect(await callApi('GET', '/schemas/ids/1')).toMatchObject({ schema: avroRecord([idField]).schema })
    expect(await callApi('GET', '/schemas/ids/1/versions')).toHaveLength(2)
    expect(await callApi('POST', '/subjects/orders-value', avroRecord([idField]))).toMatchObject({
      id: 1,
      version: 1,
    })
  })

  it('reject an incompatible schema, and report the location and the reason', async () => {
    const incompatibleSchema = avroRecord([idField, noteField, { name: 'total', type: 'int' }])
    const rejection = await callApi('POST', '/subjects/orders-value/versions', incompatibleSchema)
    expect(rejection).toMatchObject({ error_code: 409, message: expect.stringContaining('/fields/2') })
    const path = '/compatibility/subjects/orders-value/versions/latest'
    expect(await callApi('POST', path, incompatibleSchema)).toEqual({ is_compatible: false })
    expect(await callApi('POST', `${path}?verbose=true`, avroRecord([idField, optionalNoteField]))).toEqual({
      is_compatible: true,
      messages: [],
    })
    expect(await callApi('PUT', '/config/orders-value', { compatibility: 'NONE' })).toEqual({
      compatibility: 'NONE',
    })
    expect(await callApi('POST', '/subjects/orders-value/versions', incompatibleSchema)).toMatchObject({
      id: 3,
      version: 3,
    })
  })

  it('can be soft-deleted and then permanently deleted, unless another schema references them', async () => {
    await callApi('POST', '/subjects/address/versions', {
      schema: JSON.stringify({ type: 'record', name: 'Address', fields: [] }),
    })
    const references = [{ name: 'Address', subject: 'address', version: 1 }]
    const customer = { ...avroRecord([{ name: 'home', type: 'Address' }]), references }
    expect(await callApi('POST', '/subjects/customer/versions', customer)).toMatchObject({ references })
    expect(await callApi('GET', '/subjects/address/versions/1/referencedby')).toHaveLength(1)
    expect(await callApi('DELETE', '/subjects/address')).toMatchObject({ error_code: 42206 })
    expect(await callApi('DELETE', '/subjects/customer')).toEqual([1])
    expect(await callApi('DELETE', '/subjects/customer')).toMatchObject({ error_code: 40404 })
    expect(await callApi('DELETE', '/subjects/customer/versions/1')).toMatchObject({ error_code: 40406 })
    expect(await callApi('GET', '/subjects/customer/versions')).toMatchObject({ error_code: 40401 })
    expect(await callApi('GET', '/subjects/customer/versions?deleted=true')).toEqual([1])
    expect(await callApi('DELETE', '/subjects/customer?permanent=true')).toEqual([1])
    expect(await callApi('GET', '/subjects/customer/versions?deleted=true')).toMatchObject({
      error_code: 40401,
    })
  })

  it.each([
    ['GET', '/subjects/missing/versions', undefined, 40401],
    ['GET', '/subjects/orders-value/versions/99', undefined, 40402],
    ['GET', '/subjects/orders-value/versions/x', undefined, 42202],
    ['GET', '/schemas/ids/99999', undefined, 40403],
    ['POST', '/subjects/orders-value', avroRecord([{ name: 'x', type: 'int' }]), 40403],
    ['POST', '/subjects/a/versions', { schema: '{' }, 42201],
    ['POST', '/subjects/a/versions', { schema: '"int"', schemaType: 'XML' }, 42201],
    ['DELETE', '/subjects/orders-value?permanent=true', undefined, 40405],
    ['DELETE', '/subjects/orders-value/versions/1?permanent=true', undefined, 40407],
    ['POST', '/subjects/orders-value/versions', { ...avroRecord([idField]), id: 77 }, 42207],
    ['POST', '/subjects/a%0Ab/versions', avroRecord([idField]), 42208],
    ['POST', '/subjects/__GLOBAL/versions', avroRecord([idField]), 42208],
    ['POST', '/subjects/:.staging:/versions', avroRecord([idField]), 42208],
    ['GET', '/config/copy', undefined, 40408],
    ['GET', '/mode/copy', undefined, 40409],
    ['PUT', '/config', { compatibility: 'SOMETIMES' }, 42203],
    ['PUT', '/mode', { mode: 'SOMETIMES' }, 42204],
  ])('%s %s is rejected', async (method, path, body, errorCode) => {
    expect(await callApi(method, path, body)).toMatchObject({ error_code: errorCode })
  })

  it.each([
    ['JSON', '{"type":"object"}', '{"type":"string"}'],
    ['PROTOBUF', 'message M { required int32 a = 1; }', 'message M { required string a = 1; }'],
  ])('accept %s schemas and check their compatibility', async (schemaType, schema, incompatibleSchema) => {
    const path = `/subjects/${schemaType}/versions`
    expect(await callApi('POST', path, { schemaType, schema })).toMatchObject({ version: 1, schemaType })
    expect(await callApi('POST', path, { schemaType, schema: incompatibleSchema })).toMatchObject({
      error_code: 409,
    })
  })

  it('can have slashes and Unicode in their names, and have separate schema ids in each context', async () => {
    const path = `/subjects/${encodeURIComponent('a/b größe')}/versions`
    expect(await callApi('POST', path, avroRecord([idField]))).toMatchObject({ subject: 'a/b größe' })
    const stagingPath = `/subjects/${encodeURIComponent(':.staging:orders-value')}/versions`
    expect(await callApi('POST', stagingPath, avroRecord([noteField]))).toMatchObject({ id: 1 })
    expect(await callApi('GET', '/contexts')).toEqual(['.', '.staging'])
    expect(await callApi('DELETE', '/contexts/.staging')).toMatchObject({ error_code: 42211 })
    const subject = stagingPath.replace('/versions', '')
    await callApi('DELETE', subject)
    await callApi('DELETE', `${subject}?permanent=true`)
    expect(await callApi('GET', '/contexts')).toEqual(['.', '.staging'])
    expect(await callApi('DELETE', '/contexts/.staging')).toBeNull()
    expect(await callApi('GET', '/contexts')).toEqual(['.'])
  })

  it('have the same GUID for the same schema in all contexts', async () => {
    const contextPath = `/subjects/${encodeURIComponent(':.guids:copy')}/versions`
    const { guid } = (await callApi('POST', contextPath, avroRecord([idField]))) as { readonly guid: string }
    expect(guid).toMatch(/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/)
    expect(await callApi('GET', '/subjects/orders-value/versions/1')).toMatchObject({ guid })
    expect(await callApi('GET', `/schemas/guids/${guid}`)).toEqual({
      guid,
      schema: avroRecord([idField]).schema,
    })
    expect(await callApi('GET', `/schemas/guids/${guid}/ids`)).toEqual([
      { context: '.', id: 1 },
      { context: '.guids', id: 1 },
    ])
    const unknownGuid = guid.replace(/./g, (character) => (character === '-' ? '-' : '0'))
    expect(await callApi('GET', `/schemas/guids/${unknownGuid}`)).toMatchObject({ error_code: 40403 })
  })

  it('accept and return a Protobuf schema as a serialized descriptor, the format that Python clients use', async () => {
    const schema = 'syntax = "proto3"; package shop; message Serialized { int64 id = 1; }'
    const path = '/subjects/serialized/versions'
    await callApi('POST', path, { schemaType: 'PROTOBUF', schema })
    const response = await callApi('GET', `${path}/1?format=serialized`)
    const serializedSchema = String(Reflect.get(response as object, 'schema'))
    expect(Buffer.from(serializedSchema, 'base64').toString()).toContain('Serialized')
    const registerResponse = await callApi('POST', path, { schemaType: 'PROTOBUF', schema: serializedSchema })
    expect(registerResponse).toMatchObject({ version: 1, schema })
  })

  it('can have an alias, metadata and rules', async () => {
    const taggedSchema = { ...avroRecord([idField]), metadata: { properties: { owner: 'shop' } } }
    await callApi('PUT', '/config/tagged', { defaultMetadata: { properties: { stage: 'test' } } })
    expect(await callApi('POST', '/subjects/tagged/versions', taggedSchema)).toMatchObject({
      metadata: { properties: { owner: 'shop', stage: 'test' } },
    })
    expect(await callApi('POST', '/subjects/tagged', taggedSchema)).toMatchObject({ version: 1 })
    expect(await callApi('GET', '/subjects/tagged/metadata?key=stage&value=test')).toMatchObject({
      version: 1,
    })
    expect(await callApi('GET', '/subjects/tagged/metadata?key=stage&value=live')).toMatchObject({
      error_code: 40402,
    })
    await callApi('PUT', '/config/old-name', { alias: 'tagged' })
    expect(await callApi('GET', '/subjects/old-name/versions')).toEqual([1])
    expect(await callApi('GET', '/schemas?subjectPrefix=old-&aliases=true')).toMatchObject([
      { subject: 'tagged' },
    ])
    const rule = { name: 'check', type: 'CEL', kind: 'CONDITION', mode: 'WRITE', expr: 'true' }
    const withRules = (...domainRules: object[]) => ({ ...avroRecord([idField]), ruleSet: { domainRules } })
    expect(await callApi('POST', '/subjects/ruled/versions', withRules(rule, rule))).toMatchObject({
      error_code: 42210,
    })
    await callApi('POST', '/subjects/ruled/versions', withRules(rule))
    expect(await callApi('GET', '/schemas?ruleType=CEL')).toMatchObject([{ subject: 'ruled' }])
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
    await callApi('POST', path, schema('a'))
    expect(await callApi('POST', path, schema('a', 'b'))).toMatchObject({ error_code: 409 })
    await callApi('PUT', '/config/lenient', { compatibilityPolicy: 'LENIENT' })
    expect(await callApi('POST', path, schema('a', 'b'))).toMatchObject({ version: 2 })
  })

  it('match a schema with reordered attributes only with normalize=true', async () => {
    await callApi('POST', '/subjects/ordered/versions', {
      schemaType: 'JSON',
      schema: '{"type":"string","title":"a"}',
    })
    const reorderedSchema = { schemaType: 'JSON', schema: '{"title":"a","type":"string"}' }
    expect(await callApi('POST', '/subjects/ordered', reorderedSchema)).toMatchObject({ error_code: 40403 })
    expect(await callApi('POST', '/subjects/ordered?normalize=true', reorderedSchema)).toMatchObject({
      version: 1,
    })
    await callApi('PUT', '/config/ordered', { normalize: true })
    expect(await callApi('POST', '/subjects/ordered/versions', reorderedSchema)).toMatchObject({ version: 1 })
  })

  it('reject an invalid config with a message that names the setting', async () => {
    expect(await callApi('PUT', '/config/ordered', { compatibilityPolicy: 'LOGICAL' })).toMatchObject({
      message: expect.stringContaining('compatibilityPolicy'),
    })
  })

  it('keep the ids and versions given in `IMPORT` mode, and reject an import that would replace a schema', async () => {
    const contextBasePath = '/contexts/.imported'
    await callApi('PUT', `${contextBasePath}/mode`, { mode: 'IMPORT' })
    const importSchema = (subject: string, body: object) =>
      callApi('POST', `${contextBasePath}/subjects/${subject}/versions`, body)
    expect(await importSchema('a', { ...avroRecord([idField]), id: 40, version: 3 })).toMatchObject({
      id: 40,
      version: 3,
    })
    expect(await importSchema('b', { ...avroRecord([idField]), id: 40, version: 1 })).toMatchObject({
      id: 40,
      version: 1,
    })
    expect(await importSchema('c', { ...avroRecord([noteField]), id: 40, version: 1 })).toMatchObject({
      error_code: 42205,
    })
    expect(await importSchema('a', { ...avroRecord([noteField]), id: 41, version: 3 })).toMatchObject({
      error_code: 42205,
    })
    await callApi('PUT', `${contextBasePath}/mode`, { mode: 'READWRITE' })
    expect(await importSchema('c', avroRecord([noteField]))).toMatchObject({ id: 41 })
  })

  it('lose their mode overrides when the global mode is set with `recursive=true`', async () => {
    await callApi('PUT', '/mode/lenient', { mode: 'READONLY' })
    expect(await callApi('POST', '/subjects/lenient/versions', avroRecord([idField]))).toMatchObject({
      error_code: 42205,
    })
    await callApi('PUT', '/mode?recursive=true', { mode: 'READWRITE' })
    expect(await callApi('GET', '/mode/lenient')).toMatchObject({ error_code: 40409 })
  })
})

describe('metadata of the registry', () => {
  it('contains the id of the cluster', async () => {
    expect(await callApi('GET', '/v1/metadata/id')).toMatchObject({
      scope: { clusters: { 'kafka-cluster': expect.stringMatching(/^.{22}$/) } },
    })
    expect(await callApi('GET', '/v1/metadata/version')).toHaveProperty('version')
    expect(await callApi('GET', '/v1/metadata/deployment')).toEqual({ attributes: [] })
  })
})

describe('bad input', () => {
  const postRawBody = async (body: string) => {
    const response = await fetch(`http://127.0.0.1:${registry.port}/subjects/bad/versions`, {
      method: 'POST',
      body,
    })
    return response.json()
  }

  it('is rejected with a specific error code', async () => {
    expect(await postRawBody('{"schema"')).toMatchObject({ error_code: 400 })
    expect(await postRawBody('{}')).toMatchObject({ error_code: 42201 })
    expect(await postRawBody('"'.padEnd(5_000_000, 'x'))).toMatchObject({ error_code: 42209 })
    const references = [{ name: 'Bad', subject: 'bad', version: 1 }]
    expect(await postRawBody(JSON.stringify({ ...avroRecord([idField]), references }))).toMatchObject({
      error_code: 42201,
    })
    const cyclicSchema = {
      schemaType: 'PROTOBUF',
      schema: 'syntax = "proto3"; import "self.proto"; message M {}',
    }
    expect(await postRawBody(JSON.stringify(cyclicSchema))).toMatchObject({ error_code: 42201 })
  })

  it('is rejected if references form a cycle', async () => {
    const contextBasePath = '/contexts/.cyclic'
    const protobufSchemaWithImport = (name: string, importedName: string, version: number) => ({
      schemaType: 'PROTOBUF',
      schema: `syntax = "proto3"; import "${importedName}.proto"; message ${name.toUpperCase()} {}`,
      references: [{ name: `${importedName}.proto`, subject: importedName, version }],
    })
    await callApi('POST', `${contextBasePath}/subjects/a/versions`, {
      schemaType: 'PROTOBUF',
      schema: 'message A {}',
    })
    // `b` imports the latest version (-1) of `a`. A new version of `a` that imports `b` would form a cycle.
    expect(
      await callApi('POST', `${contextBasePath}/subjects/b/versions`, protobufSchemaWithImport('b', 'a', -1)),
    ).toMatchObject({
      references: [{ subject: 'a', version: 1 }],
    })
    expect(
      await callApi('POST', `${contextBasePath}/subjects/a/versions`, protobufSchemaWithImport('a', 'b', 1)),
    ).toMatchObject({
      error_code: 42201,
    })
  })

  it('does not include a valid recursive schema of more than 1 MB, which is accepted', async () => {
    const fields = Array.from({ length: 12_000 }, (_, index) => ({
      name: `field${index}`,
      type: 'string',
      doc: 'x'.repeat(50),
    }))
    const largeSchema = avroRecord([{ name: 'next', type: ['null', 'R'], default: null }, ...fields])
    expect(largeSchema.schema.length).toBeGreaterThan(1_000_000)
    expect(await callApi('POST', '/subjects/large/versions', largeSchema)).toMatchObject({ version: 1 })
    expect(await callApi('POST', '/subjects/large', largeSchema)).toMatchObject({ version: 1 })
  })
})

describe('two registries on the same cluster', () => {
  it('assign a unique id to each schema, even when they write at the same time', async () => {
    const otherRegistry = await openTestRegistry()
    const registerSchema = (index: number) =>
      callApi(
        'POST',
        `/subjects/parallel-${index}/versions`,
        avroRecord([{ name: `f${index}`, type: 'int' }]),
        index % 2 ? otherRegistry : registry,
      )
    const responses = await Promise.all(Array.from({ length: 12 }, (_, index) => registerSchema(index)))
    const ids = responses.map((response) => Reflect.get(response as object, 'id'))
    expect(responses.filter((response) => 'error_code' in (response as object))).toEqual([])
    expect(new Set(ids).size).toBe(12)
    expect(Math.max(...ids) - Math.min(...ids)).toBe(11) // the ids are consecutive
    await expect
      .poll(() => callApi('GET', '/subjects?subjectPrefix=parallel-', undefined, otherRegistry))
      .toHaveLength(12)
    await otherRegistry.stop()
  })

  it('delay all requests until the stored schemas are loaded', async () => {
    const subjects = await callApi('GET', '/subjects')
    const newRegistry = await openTestRegistry()
    onTestFinished(() => newRegistry.stop())
    const responses: Promise<unknown>[] = []
    for (let index = 0; index < 100; index += 1) {
      responses.push(callApi('GET', '/subjects', undefined, newRegistry))
      await nextEventLoopTurn()
    }
    expect(await Promise.all(responses)).toEqual(responses.map(() => subjects))
  })

  it("store schemas in Confluent's format, and reload them after a restart", async () => {
    await registry.stop()
    registry = await openTestRegistry()
    expect(await callApi('GET', '/subjects/orders-value/versions')).toEqual([1, 2, 3])
    const client = new KafkaClient({
      bootstrapServers: [cluster.bootstrap],
      clientId: 'test',
      runtime: systemRuntime,
    })
    const consumer = client.consumer()
    consumer.assign([{ topic: '_schemas', partition: 0, offset: 'earliest' }])
    const [firstRecord] = await consumer.poll({ maxWaitMs: 10_000 })
    expect(JSON.parse(String(firstRecord?.key))).toEqual({
      keytype: 'SCHEMA',
      subject: 'orders-value',
      version: 1,
      magic: 1,
    })
    expect(JSON.parse(String(firstRecord?.value))).toEqual({
      subject: 'orders-value',
      version: 1,
      id: 1,
      schema: avroRecord([idField]).schema,
      deleted: false,
    })
    await client.close()
  })
})

describe('a new version', () => {
  it('is created when schema tags are added or removed', async () => {
    await callApi('POST', '/subjects/personal/versions', avroRecord([noteField]))
    const tags = [{ schemaEntity: { entityPath: 'R.note', entityType: 'sr_field' }, tags: ['PII'] }]
    const path = '/subjects/personal/versions/latest'
    expect(await callApi('POST', `${path}/tags`, { tagsToAdd: tags })).toMatchObject({ version: 2 })
    expect(await callApi('GET', `${path}?findTags=PII`)).toMatchObject({ schemaTags: tags })
    expect(await callApi('POST', `${path}/tags`, { tagsToRemove: tags })).toMatchObject({
      version: 3,
      ...avroRecord([noteField]),
    })
    expect(await callApi('POST', `${path}/tags`, { tagsToAdd: 'PII' })).toMatchObject({ error_code: 42201 })
  })

  it('is rejected if a Protobuf field has the number 0', async () => {
    const body = { schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; message M { int32 a = 0; }' }
    expect(await callApi('POST', '/subjects/zero/versions', body)).toMatchObject({ error_code: 42201 })
  })

  it('cannot overwrite an existing version', async () => {
    const path = '/subjects/numbered/versions'
    await callApi('POST', path, avroRecord([idField]))
    const nextSchema = avroRecord([idField, optionalNoteField])
    expect(await callApi('POST', path, { ...nextSchema, version: 1 })).toMatchObject({ error_code: 42201 })
    expect(await callApi('POST', path, { ...nextSchema, version: 0 })).toMatchObject({ version: 2 })
  })
})

describe('a context in the URL', () => {
  it('has its own subjects, ids, references and settings', async () => {
    const contextBasePath = '/contexts/.team'
    const tax = { schema: '{"type":"record","name":"Tax","fields":[]}' }
    const references = [{ name: 'Tax', subject: 'tax', version: 1 }]
    const bill = { ...avroRecord([{ name: 'tax', type: 'Tax' }]), references }
    expect(await callApi('POST', `${contextBasePath}/subjects/tax/versions`, tax)).toMatchObject({ id: 1 })
    expect(await callApi('POST', `${contextBasePath}/subjects/bill/versions`, bill)).toMatchObject({ id: 2 })
    expect(await callApi('GET', `${contextBasePath}/subjects`)).toEqual([':.team:bill', ':.team:tax'])
    expect(await callApi('GET', `${contextBasePath}/schemas/ids/2`)).toMatchObject(bill)
    expect(
      await callApi('GET', `${contextBasePath}/schemas/ids/2?referenceFormat=qualified&format=resolved`),
    ).toMatchObject({
      references: [{ subject: ':.team:tax' }],
      schema: expect.stringContaining('"name":"Tax"'),
    })
    expect(await callApi('DELETE', `${contextBasePath}/subjects/tax`)).toMatchObject({ error_code: 42206 })
    const globalConfig = await callApi('GET', '/config')
    await callApi('PUT', `${contextBasePath}/config`, { compatibility: 'FORWARD_TRANSITIVE' })
    expect(await callApi('GET', '/config/:.team:')).toMatchObject({
      compatibilityLevel: 'FORWARD_TRANSITIVE',
    })
    expect(await callApi('GET', '/config')).toEqual(globalConfig)
  })
})
