/** Every context counts its ids from 1. avsc writes the records, and each must be read with the schema that has written it. */
import avsc from 'avsc'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type RunningCluster, systemRuntime } from '#broker'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createSchemaCache } from '../services/shared/payloads/schema-decoders.ts'

let cluster: RunningCluster

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
})
afterAll(() => cluster.stop())

async function register(
  subject: string,
  schema: object,
  references: readonly object[] = [],
): Promise<number> {
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    body: JSON.stringify({ schema: JSON.stringify(schema), references }),
  })
  return ((await response.json()) as { id: number }).id
}

it('decodes the keys and values of each topic in the context of their subjects', async () => {
  const context = fc.constantFrom('', ':.linked:', ':.staging:')
  const topics = await fc.sample(fc.record({ key: context, value: context, imports: fc.boolean() }), {
    seed: 152,
    numRuns: 30,
  })
  const payloads = []
  for (const [index, { imports, ...prefixes }] of topics.entries())
    for (const part of ['key', 'value'] as const) {
      const name = `${part}${index}`
      const inner = { type: 'record', name: 'Inner', fields: [{ name, type: 'int' }] }
      const outer = (type: unknown) => ({ type: 'record', name: 'Outer', fields: [{ name, type }] })
      if (imports) await register(`${prefixes[part]}${name}`, inner)
      const references = imports ? [{ name: 'Inner', subject: name, version: 1 }] : []
      const id = await register(
        `${prefixes[part]}t${index}-${part}`,
        outer(imports ? 'Inner' : inner),
        references,
      )
      const value = { [name]: { [name]: index } }
      const bytes = avsc.Type.forSchema(outer(inner) as avsc.Schema).toBuffer(value)
      payloads.push({ topic: `t${index}`, part, id, value, bytes })
    }
  const schemasOf = createSchemaCache(systemRuntime.clock, null)
  const schemaRegistry = { url: cluster.schemaRegistry ?? '', authorization: null }
  let sharedIdCount = 0
  for (const { topic, part, id, value, bytes } of payloads) {
    const loaded = await schemasOf({ schemaRegistry }, topic)?.load(id)
    const keys = loaded && 'ofKeys' in loaded ? loaded.ofKeys : undefined
    const decoder = (part === 'key' && keys) || loaded
    sharedIdCount += Number(keys !== undefined)
    expect(decoder && 'codec' in decoder ? JSON.parse(decoder.codec.decode(bytes)) : decoder).toEqual(value)
  }
  expect(sharedIdCount).toBeGreaterThan(0)
})
