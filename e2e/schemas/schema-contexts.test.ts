/** Every context counts its ids from 1. avsc writes the records, and each must be read with the schema that has written it. */
import avsc from 'avsc'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createSchemaCache } from '../../electron/engines/decode/schema-decoders.ts'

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

describe('an id that the subjects of its topic do not have', () => {
  const ID = 900
  const record = (name: string) => JSON.stringify({ type: 'record', name, fields: [] })
  const load = async (topic: string, { id = ID, path = '' } = {}) => {
    const schemaRegistry = { url: `${cluster.schemaRegistry}${path}`, authorization: null }
    const loaded = await createSchemaCache(systemRuntime.clock, null)({ schemaRegistry }, topic)?.load(id)
    if (loaded === undefined || 'reason' in loaded) return loaded?.reason
    return [loaded, loaded.ofKeys]
      .flatMap((each) => (each && 'schema' in each ? JSON.parse(each.schema.text).name : []))
      .join()
  }

  beforeAll(async () => {
    const send = async (method: string, path: string, body: object) => {
      const response = await fetch(`${cluster.schemaRegistry}/${path}`, {
        method,
        body: JSON.stringify(body),
      })
      expect(response.status).toBe(200)
    }
    for (const [subject, name, id] of [
      ['customers-value', 'Customer', ID],
      [':.billing:invoices-value', 'Invoice', ID],
      [':.eu:invoices-eu-value', 'EuInvoice', ID],
      [':.keys:invoices-eu-key', 'EuKey', ID],
      [':.payments:payments-com.x.Paid', 'Paid', ID],
      ['com.x.Click', 'Click', ID + 1],
      [':.billing:refunds-value', 'Refund', ID + 1],
      [':.billing:fees-value', 'Fee', ID + 2],
      ['notes-value', 'Note', ID + 3],
      [':.billing:memos-value', 'Note', ID + 3],
    ] as const) {
      await send('PUT', `mode/${subject}?force=true`, { mode: 'IMPORT' })
      await send('POST', `subjects/${subject}/versions`, { schema: record(name), id, version: 1 })
    }
  })

  it.each([
    ['customers', ID, 'Customer'],
    ['customers.DLT', ID, 'Customer'],
    ['east.customers', ID, 'Customer'],
    ['notes', ID, 'Customer'],
    ['invoices.DLT', ID, 'Invoice'],
    ['invoices-retry-5000', ID, 'Invoice'],
    ['error.invoices.mailer', ID, 'Invoice'],
    ['invoices-eu.DLT', ID, 'EuInvoice,EuKey'],
    ['payments', ID, 'Paid'],
    ['payments-dlq', ID, 'Paid'],
    ['events', ID + 1, 'Click'],
    ['fees.DLT', ID + 2, 'Fee'],
    ['other', ID + 3, 'Note'],
  ])('is read in %s, as id %d, with %s', async (topic, id, expected) => {
    expect(await load(topic, { id })).toBe(expected)
  })

  it('is not decoded if nothing shows its context, unless the URL names one', async () => {
    expect(await load('other')).toMatch(/the default context, .billing, .*append \/contexts\/NAME/)
    expect(await load('shared-dlq', { id: ID + 1 })).toContain('the default context and .billing')
    expect(await load('other', { path: '/contexts/.billing' })).toBe('Invoice')
    expect(await load('other', { path: '/contexts/:.:' })).toBe('Customer')
  })
})
