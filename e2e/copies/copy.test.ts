/** Copies records between two real clusters with schema registries. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { partitionForKey } from '#broker/client'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import type { CopyRule } from '#contract/kafka/copy'
import {
  CALL_CONTEXT,
  openCopyFixture,
  readPartitions,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'
import { createTopic, json, numbered, openTwoClusters } from '../../electron/testing/two-clusters.ts'

const pair = await openTwoClusters()
const {
  folder,
  dataDirectory,
  clusters,
  shop,
  laptop,
  shopId,
  laptopId,
  fill,
  toLaptop,
  valuesOf,
  writeFile,
} = pair
let { fixture } = pair

afterAll(async () => {
  await fixture.app.dispose()
  await pair.stop()
})

async function registry(index: number, resource: string, body?: object) {
  const request = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }
  return (await (await fetch(`${clusters[index]?.schemaRegistry}/${resource}`, request)).json()) as {
    id: number
  }
}

const avro = (name: string, fields: object[]) => JSON.stringify({ type: 'record', name, fields })

async function encoderFor(subject: string, text: string) {
  const { id } = await registry(0, `subjects/${subject}/versions`, { schema: text })
  return (value: string) =>
    withSchemaFrame(id, openSchemaCodec({ type: 'AVRO', text, references: [] }).encode(value))
}

describe('a copy between topics', () => {
  it('keeps bytes, order, partitions and timestamps, and leaves no group behind', async () => {
    const binary = {
      key: Buffer.from([0, 0, 0, 0, 9]),
      value: Buffer.from([0xff]),
      headers: [
        { key: 'a', value: null },
        { key: 'a', value: Buffer.from('1') },
      ],
      timestampMs: 5,
    }
    const likeSchemaIds = Array.from({ length: 100 }, (_, id) => ({
      value: withSchemaFrame(500 + id, Buffer.from('x')),
    }))
    const source = await fill(
      'plain',
      [binary, { key: Buffer.alloc(0) }, ...likeSchemaIds, ...numbered(2_900)],
      3,
    )
    const spec = { source, target: toLaptop('plain') }
    expect(await fixture.plan(spec)).toMatchObject({
      recordCount: { kind: 'exact', value: 3_002 },
      topic: { isNew: true, partitionCount: 3, hasTransactions: true },
    })
    expect(await fixture.run(spec)).toMatchObject({
      state: 'done',
      counts: { written: 3_002 },
    })
    expect(await readPartitions(laptop, 'plain')).toEqual(await readPartitions(shop, 'plain'))
    expect(await fixture.services.groups.list({ connectionId: laptopId }, CALL_CONTEXT)).toMatchObject({
      groups: [],
    })
  })

  it('filters and applies rules in order, and skips a record that a rule cannot mask', async () => {
    const value =
      '{"id":9007199254740993,"user":42,"price":12.50,"card":{"pan":"4111","cvc":123},"lines":[{"sku":"a"}]}'
    const source = await fill('rules', [
      {
        key: Buffer.from('42'),
        value: Buffer.from(value),
        headers: [{ key: 'dlt-cause', value: Buffer.from('x') }],
      },
      { key: Buffer.from('other'), value: json({}) },
      { key: Buffer.from('43'), value: Buffer.from('pan 4111') },
      { key: Buffer.from('44'), value: json({ drop: true }) },
    ])
    const field = (...names: string[]) => ({ type: 'field' as const, path: names })
    const rules: CopyRule[] = [
      { action: 'hash', target: { type: 'key' } },
      { action: 'hash', target: field('user') },
      { action: 'mask', target: field('card') },
      { action: 'remove', target: field('lines', 'sku') },
      { action: 'set', target: field('meta', 'from'), value: 'shop' },
      { action: 'remove', target: { type: 'header', name: 'dlt-*' } },
      {
        action: 'script',
        source: 'if (value.drop) return false; value.next = value.id + 1n; headers.copied = "yes"',
      },
    ]
    const result = await fixture.run({
      source,
      predicate: 'key !== "other"',
      rules,
      target: toLaptop('rules'),
    })
    expect(result.counts).toEqual({ read: 4, written: 1, filtered: 2, skipped: 1 })
    expect(result.skipped).toEqual([{ partition: 0, offset: 2, reason: expect.stringContaining('not JSON') }])
    const [record] = (await readPartitions(laptop, 'rules')).flat()
    expect(String(record?.key)).not.toBe('42')
    expect(String(record?.value)).toBe(
      `{"id":9007199254740993,"user":${String(record?.key)},"price":12.50,"card":{"pan":"••••","cvc":0},"lines":[{}],"meta":{"from":"shop"},"next":9007199254740994}`,
    )
    expect(record?.headers).toEqual([{ key: 'copied', value: Buffer.from('yes') }])
  })

  it('copies selected records with their edits, and lists one that does not exist', async () => {
    const records = [
      { partition: 1, offset: 2, value: 'edited', targetPartition: 0 },
      { partition: 0, offset: 1 },
      { partition: 0, offset: 9_000 },
    ]
    const result = await fixture.run({
      source: { ...(await fill('chosen', numbered(10), 2)), records },
      target: toLaptop('chosen'),
    })
    expect(result.skipped).toMatchObject([{ partition: 0, offset: 9_000 }])
    expect((await readPartitions(laptop, 'chosen'))[0]?.map(({ value }) => String(value))).toEqual([
      '{"n":2}',
      'edited',
    ])
  })

  it('partitions by key if the target has fewer partitions, or lists the records that do not fit', async () => {
    const source = await fill(
      'wide',
      [...numbered(8), { key: Buffer.from('big'), value: Buffer.alloc(3_000, 'x') }],
      4,
    )
    await createTopic(laptop, 'narrow', { partitionCount: 2, configs: { 'max.message.bytes': '2000' } })
    expect((await fixture.plan({ source, target: toLaptop('narrow') })).warnings.join()).toContain(
      'partitioned by key',
    )
    const result = await fixture.run({ source, target: toLaptop('narrow') })
    expect(result.skipped).toMatchObject([
      { offset: 2, reason: expect.stringContaining('max.message.bytes of narrow is 2000') },
    ])
    for (const [partition, records] of (await readPartitions(laptop, 'narrow')).entries())
      for (const { key } of records) expect(partitionForKey(key ?? Buffer.alloc(0), 2)).toBe(partition)
    await createTopic(laptop, 'wider', { partitionCount: 5 })
    expect((await fixture.plan({ source, target: toLaptop('wider') })).topic?.partitioning).toBe('key')
    const same = await fixture.run({
      source,
      target: { ...toLaptop('narrow'), partitioning: 'same' },
      allow: ['unreadable'],
    })
    expect(same.counts).toEqual({ read: 9, written: 4, filtered: 0, skipped: 5 })
  })

  it('skips the records that only the broker refuses, and writes each other record once', async () => {
    // The records are small while they are compressed, but the target stores them uncompressed.
    const isLarge = (n: number) => n % 70 === 30
    const records = numbered(200).map((record, n) => ({
      ...record,
      partition: n % 2,
      value: isLarge(n) ? Buffer.alloc(5_000, 'x') : record.value,
    }))
    await createTopic(shop, 'refused', { partitionCount: 2 })
    const producer = shop.producer({ compression: 'gzip' })
    await producer.sendBatch('refused', records)
    await producer.close()
    const configs = { 'compression.type': 'uncompressed', 'max.message.bytes': '4000' }
    await createTopic(laptop, 'refused', { partitionCount: 2, configs })
    const result = await fixture.run({ source: wholeTopic(shopId, 'refused'), target: toLaptop('refused') })
    expect(result.counts).toEqual({ read: 200, written: 197, filtered: 0, skipped: 3 })
    expect(result.skipped).toEqual(
      [15, 50, 85].map((offset) => ({
        partition: 0,
        offset,
        reason: expect.stringContaining('broker refused'),
      })),
    )
    expect(await readPartitions(laptop, 'refused')).toEqual(
      (await readPartitions(shop, 'refused')).map((kept) =>
        kept.filter(({ value }) => value?.length !== 5_000),
      ),
    )
  })

  it('warns of an empty range, and refuses masked keys that compaction would merge', async () => {
    const source = await fill('merged', numbered(3))
    await createTopic(laptop, 'merged', { configs: { 'cleanup.policy': 'compact' } })
    const warningsOf = async (action: 'mask' | 'hash', range = {}) => {
      const rules = [{ action, target: { type: 'key' as const } }]
      return (await fixture.plan({ source: { ...source, ...range }, rules, target: toLaptop('merged') }))
        .warnings
    }
    const readable = 'No rule masks these fields: n in merged.'
    await expect(warningsOf('mask')).rejects.toMatchObject({ code: 'refused' })
    expect(await warningsOf('hash')).toEqual([readable])
    expect(await warningsOf('hash', { from: { type: 'offset', offset: 3 } })).toEqual([
      expect.stringContaining('contains no records'),
    ])
  })

  it('refuses records outside the sample that retention would delete', async () => {
    const source = await fill('aged', [{ timestampMs: 5 }, ...numbered(10_000)])
    await createTopic(laptop, 'aged', { configs: { 'retention.ms': '86400000' } })
    const target = toLaptop('aged')
    await expect(fixture.plan({ source, target })).rejects.toMatchObject({
      code: 'refused',
      choices: expect.arrayContaining([expect.objectContaining({ option: 'allow', value: 'expired' })]),
    })
    // With a filter, only the run can tell whether the old record is copied.
    const stopped = await fixture.run({ source, target, predicate: 'true' })
    expect(stopped).toMatchObject({ state: 'failed', counts: { written: 0, skipped: 0 } })
    const [choice] = (await fixture.waitForEnd(stopped.id)).choices ?? []
    await fixture.services.copy.adjust({ id: stopped.id, choice }, CALL_CONTEXT)
    await fixture.services.copy.control({ id: stopped.id, action: 'resume' }, CALL_CONTEXT)
    await fixture.waitFor(stopped.id, ({ state }) => state === 'done')
    const [[first] = []] = await readPartitions(laptop, 'aged')
    expect(Number(first?.timestampMs)).toBeGreaterThan(Date.now() - 3_600_000)
  })

  it('copies a topic into itself once', async () => {
    const spec = {
      source: await fill('own', numbered(50)),
      target: { ...toLaptop('own'), connectionId: shopId },
    }
    expect((await fixture.plan(spec)).warnings.join()).toContain('cannot loop')
    await fixture.run(spec)
    expect((await readPartitions(shop, 'own')).flat()).toHaveLength(100)
  })

  it('copies without transactions, and needs no warning for that', async () => {
    const spec = {
      source: await fill('direct', numbered(20)),
      target: { ...toLaptop('direct'), usesTransactions: false },
    }
    expect((await fixture.plan(spec)).warnings).toEqual([])
    await fixture.run(spec)
    expect(await readPartitions(laptop, 'direct')).toEqual(await readPartitions(shop, 'direct'))
  })

  it('applies the write protection of the target', async () => {
    const source = await fill('guarded', numbered(1))
    const cluster = clusters[1] ?? expect.fail()
    const to = async (guard: 'readOnly' | 'typed') => ({
      source,
      target: { ...toLaptop('guarded'), connectionId: await fixture.connect(guard, cluster, guard) },
    })
    await expect(fixture.start(await to('readOnly'))).rejects.toMatchObject({ code: 'read-only' })
    const typed = await to('typed')
    await expect(fixture.start(typed, 'yes')).rejects.toMatchObject({ code: 'confirmation-required' })
    expect(await fixture.waitForEnd(await fixture.start(typed, 'guarded'))).toMatchObject({ state: 'done' })
  })

  it('pauses, and continues after a restart, also if the last commit was not saved', async () => {
    const source = await fill('slow', numbered(3_000), 2)
    const id = await fixture.start({
      source,
      target: toLaptop('slow'),
      speed: { type: 'rate', recordsPerSecond: 100 },
    })
    await fixture.waitFor(id, ({ progress }) => progress.counts.written > 0)
    await fixture.services.copy.control({ id, action: 'pause' }, CALL_CONTEXT)
    const paused = await fixture.waitFor(id, ({ state }) => state === 'paused')
    expect(await valuesOf('slow')).toHaveLength(paused.progress.counts.written)
    const file = path.join(dataDirectory, 'copies', `${id}.position.json`)
    const read = () =>
      JSON.parse(fs.readFileSync(file, 'utf8')) as {
        data: { committed: { sequence: number; lastTransaction: number } }
      }
    const before = read()
    await fixture.services.copy.control({ id, action: 'resume' }, CALL_CONTEXT)
    await fixture.waitFor(id, ({ progress }) => progress.counts.written > paused.progress.counts.written)
    await fixture.app.dispose()
    // A crash between the commit and the next save leaves the position as `pending`.
    const { committed } = read().data
    const pending = { ...committed, sequence: committed.lastTransaction }
    fs.writeFileSync(file, JSON.stringify({ ...before, data: { ...before.data, pending } }))
    fixture = await openCopyFixture(dataDirectory)
    await fixture.services.copy.adjust({ id, speed: { type: 'full' } }, CALL_CONTEXT)
    await fixture.app.startLocalCluster()
    expect(await fixture.waitForEnd(id)).toMatchObject({
      state: 'done',
      progress: { counts: { written: 3_000 } },
    })
    expect(await readPartitions(laptop, 'slow')).toEqual(await readPartitions(shop, 'slow'))
  })

  it('fails with the cause if the target is deleted, and can then be cancelled', async () => {
    const source = await fill('gone', numbered(1_000))
    const id = await fixture.start({
      source,
      target: toLaptop('gone'),
      speed: { type: 'rate', recordsPerSecond: 20 },
    })
    await fixture.waitFor(id, ({ progress }) => progress.counts.written > 0)
    await laptop.admin.deleteTopics(['gone'])
    expect(await fixture.waitForEnd(id)).toMatchObject({
      state: 'failed',
      message: expect.stringContaining('gone was deleted'),
    })
    await fixture.services.copy.control({ id, action: 'cancel' }, CALL_CONTEXT)
    await fixture.waitFor(id, ({ state }) => state === 'cancelled')
  })
})

describe('schemas', () => {
  const PAYMENT = avro('Payment', [
    { name: 'id', type: 'long' },
    { name: 'card', type: 'string' },
  ])
  const decodeAll = async (topic: string) => {
    const { id } = await registry(1, `subjects/${topic}-value/versions/latest`)
    const codec = openSchemaCodec({ type: 'AVRO', text: PAYMENT, references: [] })
    return (await readPartitions(laptop, topic))
      .flat()
      .map(({ value }) => (value?.readInt32BE(1) === id ? codec.decode(value.subarray(5)) : 'wrong id'))
  }

  beforeAll(async () => {
    await registry(1, 'subjects/taken-value/versions', { schema: '"string"' })
    const encode = await encoderFor('payments-value', PAYMENT)
    const longKey = Buffer.from('0000000001000007', 'hex') // starts like schema id 1
    await fill('payments', [
      { key: longKey, value: encode('{"id":1,"card":"4111"}') },
      { value: withSchemaFrame(99, Buffer.from('x')) },
    ])
  })

  it('registers missing schemas, rewrites ids, and encodes changed values again', async () => {
    const spec = {
      source: wholeTopic(shopId, 'payments'),
      target: toLaptop('paid'),
      rules: [{ action: 'mask', target: { type: 'field', path: ['card'] } }] satisfies CopyRule[],
    }
    const { schemas, warnings } = await fixture.plan(spec)
    expect(schemas).toMatchObject([{ sourceId: 1, state: 'new', targetSubject: 'paid-value' }])
    expect(warnings.join()).toMatch(/^(?!.*only their names).*No rule masks these fields: .*\bid\b/)
    expect(await registry(1, 'subjects')).toEqual(['taken-value'])
    const result = await fixture.run(spec)
    expect(result.skipped).toMatchObject([
      { offset: 1, reason: expect.stringContaining('no schema with the id 99') },
    ])
    expect(await decodeAll('paid')).toEqual(['{"id":1,"card":"••••"}'])
    expect((await readPartitions(laptop, 'paid'))[0]?.[0]?.key?.toString('hex')).toBe('0000000001000007')
  })

  it('refuses an incompatible subject, and can write JSON instead', async () => {
    const source = wholeTopic(shopId, 'payments')
    await expect(fixture.start({ source, target: toLaptop('taken') })).rejects.toThrow(
      /taken-value refuses schema 1.*Nothing was written/s,
    )
    await fixture.run({ source, target: { ...toLaptop('taken'), schemas: 'json' } })
    expect(await valuesOf('taken')).toEqual(['{"id":1,"card":"4111"}'])
  })

  it('refuses ids from a source without a registry, and a missing subject', async () => {
    const bareId = await fixture.connect('Bare', { bootstrap: clusters[0]?.bootstrap ?? '' })
    const target = { ...toLaptop('bare'), subject: 'misspelled' }
    await expect(fixture.plan({ source: wholeTopic(bareId, 'payments'), target })).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringMatching(/source .*registry/),
    })
    await expect(fixture.plan({ source: writeFile('bare.ndjson', '{"id":1}'), target })).rejects.toThrow(
      'no subject misspelled',
    )
  })

  it('registers the schemas that a schema refers to', async () => {
    const money = avro('Money', [{ name: 'cents', type: 'int' }])
    await registry(0, 'subjects/money/versions', { schema: money })
    const references = [{ name: 'Money', subject: 'money', version: 1 }]
    const { id } = await registry(0, 'subjects/bills-value/versions', {
      schema: avro('Bill', [{ name: 'sum', type: 'Money' }]),
      references,
    })
    await fixture.run({
      source: await fill('bills', [{ value: withSchemaFrame(id, Buffer.from([2])) }]),
      target: toLaptop('bills'),
    })
    expect(await registry(1, 'subjects/bills-value/versions/1')).toMatchObject({ references })
  })

  it('carries schemas in an export, and encodes a value that was edited in the file', async () => {
    const target = { type: 'file', path: path.join(folder, 'payments.ndjson'), format: 'ndjson' } as const
    await fixture.run({
      source: { ...wholeTopic(shopId, 'payments'), to: { type: 'offset', offset: 1 } },
      target,
    })
    const line = fs.readFileSync(target.path, 'utf8')
    await fixture.run({
      source: writeFile('edited.ndjson', line + line.replace('"4111"', '"5500"')),
      target: toLaptop('carried'),
    })
    expect(await decodeAll('carried')).toEqual(['{"id":1,"card":"4111"}', '{"id":1,"card":"5500"}'])
  })

  const exportTopic = async (topic: string, values: readonly Uint8Array[]) => {
    const file = { type: 'file', path: path.join(folder, `${topic}.ndjson`) } as const
    const source = await fill(
      topic,
      values.map((value) => ({ value: Buffer.from(value) })),
    )
    await fixture.run({ source, target: { ...file, format: 'ndjson' } })
    return file
  }

  it('registers the older schema first, although a file starts with the newer one', async () => {
    const fields = [{ name: 'id', type: 'int' }]
    const [older, newer] = [fields, [...fields, { name: 'tax', type: 'int', default: 0 }]].map((each) =>
      avro('Rolled', each),
    )
    const encodeOlder = await encoderFor('rolled-value', older ?? '')
    const encodeNewer = await encoderFor('rolled-value', newer ?? '')
    const source = await exportTopic('rolled', [encodeNewer('{"id":1,"tax":2}'), encodeOlder('{"id":2}')])
    await fixture.run({ source, target: toLaptop('rolled') })
    expect(await registry(1, 'subjects/rolled-value/versions/latest')).toMatchObject({
      version: 2,
      schema: newer,
    })
  })

  it('imports schemas that are incompatible with each other into a new topic, if the registry has them', async () => {
    const body = JSON.stringify({ compatibility: 'NONE' })
    await fetch(`${clusters[0]?.schemaRegistry}/config/mixed-value`, { method: 'PUT', body })
    const values = []
    for (const name of ['Created', 'Paid', 'Shipped'])
      values.push((await encoderFor('mixed-value', avro(name, [{ name, type: 'int' }])))(`{"${name}":1}`))
    const source = await exportTopic('mixed', values)
    await fixture.run({ source, target: { ...toLaptop('mixed-again'), connectionId: shopId } })
    expect((await readPartitions(shop, 'mixed-again')).flat().map(({ value }) => value)).toEqual(values)
    expect(await fixture.run({ source, target: toLaptop('mixed'), maxSkipped: 0 })).toMatchObject({
      message: expect.stringContaining('set its compatibility level to NONE'),
    })
  })

  it('encodes the rows of a table with the schema of the target, and lists those that do not match', async () => {
    await registry(1, 'subjects/table-value/versions', { schema: PAYMENT })
    const result = await fixture.run({
      source: writeFile('table.csv', 'id;card\r\n7;4111\r\n1,5;5500\r\n'),
      target: toLaptop('table'),
    })
    expect(await decodeAll('table')).toEqual(['{"id":7,"card":"4111"}'])
    expect(result.skipped).toMatchObject([
      { offset: 3, reason: expect.stringMatching(/table-value.*⟦1\.5⟧/) },
    ])
  })
})
