import { expect, it } from 'vitest'
import { ManualClock } from '../../../../base/clock.ts'
import { createAvroText } from '../../../../data/serde/model/avro-format.ts'
import { Struct, type Value } from '../../../../data/serde/model/schema.ts'
import type { OffsetFields, SourceContext } from '../../plugin.ts'
import { type Config, Settings } from '../../settings.ts'
import { findFileFormat } from '../storage/file-formats.ts'
import { QUICKSTART_NAMES } from './data-sets.ts'
import { datagenSource } from './datagen-source.ts'

const FORMER_OFFSET = { 'current.iteration': 7 }

/** Returns the first batch. `offsets` are by task. */
async function read(config: Config, { offsets = [] as OffsetFields[], taskId = 0 } = {}) {
  const warnings: string[] = []
  const parts: Partial<SourceContext> = {
    taskId,
    clock: new ManualClock(),
    signal: new AbortController().signal,
    storedOffset: (partition) => offsets[Number(partition['task.id'])] ?? null,
    warn: (text) => warnings.push(text),
  }
  const settings = new Settings(datagenSource.config, { 'kafka.topic': 't', 'max.interval': '0', ...config })
  const context = parts as SourceContext // the source uses no other part
  await datagenSource.validate?.(settings, context)
  for await (const { records, offset = {} } of datagenSource.read(settings, context)) {
    const rows = records.flatMap(({ value: { value } }) => (value instanceof Struct ? value : []))
    const names = rows[0]?.schema.fields.map(({ name }) => name).join(' ')
    return { records, rows, names, offset, warnings }
  }
  return expect.fail()
}

const readColumn = async (quickstart: string, name: string): Promise<Value[]> =>
  (await read({ quickstart })).rows.map((row) => row.get(name))

it.each([
  ['clickstream', 'ip', 'ip userid remote_user time _time request status bytes referrer agent'],
  ['clickstream_codes', 'code', 'code definition'],
  ['clickstream_users', 'user_id', 'user_id username registered_at first_name last_name city level'],
  ['orders', 'orderid', 'ordertime orderid itemid orderunits address'],
  ['pageviews', 'viewtime', 'viewtime userid pageid'],
  ['ratings', 'rating_id', 'rating_id user_id stars route_id rating_time channel message'],
  ['stock_trades', 'symbol', 'side quantity symbol price account userid'],
  ['USERS', 'userid', 'registertime userid regionid gender'],
])('writes %s with the key %s and the fields of the tutorials', async (quickstart, key, fields) => {
  const { names, records, rows, warnings } = await read({ quickstart })
  expect(names).toBe(fields)
  expect(records.map((record) => record.key.value)).toEqual(rows.map((row) => row.get(key)))
  expect(warnings).toEqual([])
})

it.each(QUICKSTART_NAMES)('writes records of %s that fit their Avro schema', async (quickstart) => {
  const { rows } = await read({ quickstart, iterations: '20' })
  const format = findFileFormat(new Settings([], { 'format.class': 'avro.AvroFormat' }))
  for (const row of rows) expect(() => format.encode({ schema: row.schema, value: row })).not.toThrow()
  expect(rows).toHaveLength(20)
  expect(rows.flatMap(({ values }) => values)).not.toContain(null)
})

it.each([
  ['pageviews', 'userid', 'users', 'userid'],
  ['clickstream', 'status', 'clickstream_codes', 'code'],
  ['transactions', 'card_id', 'credit_cards', 'card_id'],
  ['transactions', 'store_id', 'stores', 'store_id'],
  ['transactions', 'purchase_id', 'purchases', 'id'],
  ['inventory', 'productid', 'product', 'id'],
  ['shoe_orders', 'product_id', 'shoes', 'id'],
  ['shoe_orders', 'customer_id', 'shoe_customers', 'id'],
  ['clickstream', 'userid', 'clickstream_users', 'user_id'],
])('lets %s.%s join %s.%s', async (left, leftField, right, rightField) => {
  const keys = new Set((await readColumn(right, rightField)).map(String))
  const values = await readColumn(left, leftField)
  expect(values.map(String).filter((value) => keys.has(value)).length).toBeGreaterThan(values.length / 3)
})

it('names the quickstarts that work', async () => {
  await expect(read({ quickstart: 'siem_logs' })).rejects.toThrow('must be one of: orders, users')
})

it('continues a connector of an older Loupe with its schema and its key, in every task', async () => {
  const { rows, records, offset, warnings } = await read(
    { quickstart: 'orders' },
    { offsets: [FORMER_OFFSET] },
  )
  expect(JSON.parse(createAvroText(rows[0]?.schema ?? expect.fail()))).toMatchObject({ name: 'Order' })
  expect([rows[0]?.get('order_id'), records[0]?.key.value]).toEqual([8, '8'])
  expect(warnings).toEqual([expect.stringContaining('quickstart.fields')])
  for (const taskId of [0, 1])
    expect((await read({ quickstart: 'orders' }, { offsets: [offset], taskId })).names).toContain('order_id')
})

it('keeps the original fields after a restart, and lets the config choose', async () => {
  const { offset, names } = await read({ quickstart: 'users' })
  expect((await read({ quickstart: 'users' }, { offsets: [offset] })).names).toBe(names)
  const chosen = await read(
    { quickstart: 'users', 'quickstart.fields': 'original' },
    { offsets: [FORMER_OFFSET] },
  )
  expect(chosen.names).toBe(names)
  const formerNames = 'user_id plan country updated_at'
  expect(await read({ quickstart: 'users', 'quickstart.fields': 'former' })).toMatchObject({
    names: formerNames,
    warnings: [],
  })
  expect((await read({ quickstart: 'users', 'schema.keyfield': 'user_id' })).names).toBe(formerNames)
  await expect(read({ quickstart: 'users', 'schema.keyfield': 'id' })).rejects.toThrow('registertime, userid')
})
