/** The guarantees of a copy hold across an interruption, and while producers write to its target. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { CopySpecInput } from '#contract/kafka/copy'
import { CALL_CONTEXT, readPartitions } from '../../electron/testing/copy-fixture.ts'
import { createTopic, json, numbered, openTwoClusters } from '../../electron/testing/two-clusters.ts'

const pair = await openTwoClusters()
const { fixture, dataDirectory, shop, laptop, fill, toLaptop, valuesOf, writeFile } = pair
const { copy } = fixture.services
const COMPACTED = { configs: { 'cleanup.policy': 'compact' } }

afterAll(async () => {
  await fixture.app.dispose()
  await pair.stop()
})

async function startSlowly(spec: CopySpecInput, recordsPerSecond = 20): Promise<string> {
  const id = await fixture.start({ ...spec, speed: { type: 'rate', recordsPerSecond } })
  await fixture.waitFor(id, ({ progress }) => progress.counts.written > 0)
  return id
}

async function pause(id: string): Promise<void> {
  await copy.control({ id, action: 'pause' }, CALL_CONTEXT)
  await fixture.waitFor(id, ({ state }) => state === 'paused')
}

async function resume(id: string) {
  const [choice] = (await fixture.waitFor(id, () => true)).choices ?? []
  await copy.adjust({ id, choice, speed: { type: 'full' } }, CALL_CONTEXT)
  await copy.control({ id, action: 'resume' }, CALL_CONTEXT)
  return fixture.waitForEnd(id)
}

/** Leaves a copy with an earlier position than that of its records, as a crash does. */
async function crash(spec: CopySpecInput): Promise<string> {
  const id = await startSlowly(spec)
  const file = path.join(dataDirectory, 'copies', `${id}.position.json`)
  const position = fs.readFileSync(file)
  const { written } = (await fixture.waitFor(id, () => true)).progress.counts
  await fixture.waitFor(id, ({ progress }) => progress.counts.written > written + 10)
  await pause(id)
  fs.writeFileSync(file, position)
  return id
}

async function produce(topic: string, record: { key: Buffer | null; value: Buffer }): Promise<void> {
  const producer = laptop.producer()
  await producer.send({ topic, ...record })
  await producer.close()
}

const withoutTransactions = (topic: string) => ({ ...toLaptop(topic), usesTransactions: false })

it('writes each record once after a crash without transactions, beside another producer', async () => {
  const source = await fill('crashed', numbered(600), 3)
  const id = await crash({ source, target: withoutTransactions('crashed') })
  await produce('crashed', { key: Buffer.from('other'), value: json({}) })
  expect(await resume(id)).toMatchObject({
    state: 'done',
    progress: { counts: { written: 600 }, caveats: [] },
  })
  const partitions = await readPartitions(laptop, 'crashed')
  expect(partitions.map((records) => records.filter(({ key }) => String(key) !== 'other'))).toEqual(
    await readPartitions(shop, 'crashed'),
  )
})

it('keeps the number of identical rows after a crash without transactions, also if another producer writes one', async () => {
  await createTopic(laptop, 'identical', { partitionCount: 2 })
  const source = writeFile('identical.ndjson', '{"n":1}\n'.repeat(500))
  const id = await crash({ source, target: withoutTransactions('identical') })
  await produce('identical', { key: null, value: json({ n: 1 }) })
  await resume(id)
  expect(await valuesOf('identical')).toHaveLength(501)
})

it('refuses to resume if it cannot recognize its records, but only after a crash', async () => {
  const source = await fill('random', numbered(500))
  const rules = [{ action: 'script' as const, source: 'value.n = new Date().getTime()' }]
  const pausedId = await startSlowly({ source, rules, target: withoutTransactions('paused') })
  await pause(pausedId)
  await produce('paused', { key: Buffer.from('other'), value: json({}) })
  expect(await resume(pausedId)).toMatchObject({ state: 'done' })
  const id = await crash({ source, rules, target: withoutTransactions('random') })
  const { length } = await valuesOf('random')
  expect(await resume(id)).toMatchObject({ state: 'failed', choices: [{ value: 'duplicates' }] })
  expect(await valuesOf('random')).toHaveLength(length)
  expect(await resume(id)).toMatchObject({ state: 'done' })
})

it.each(['topic', 'file'])('compares a key with those before a pause, from a %s', async (type) => {
  const name = `merged-${type}`
  // The sample has the newest records of a topic, and the first ones of a file.
  const keys = ['ANN', ...Array.from({ length: 13_000 }, (_, n) => `k${n}`), 'ann']
  const source =
    type === 'file'
      ? writeFile('keys.csv', `key,value\n${keys.map((key) => `${key},1\n`).join('')}`)
      : await fill(
          name,
          keys.map((key) => ({ key: Buffer.from(key), value: json(1) })),
        )
  await createTopic(laptop, name, COMPACTED)
  const rules = [{ action: 'script' as const, source: 'key = key.toLowerCase()' }]
  const id = await startSlowly({ source, rules, target: toLaptop(name) })
  await pause(id)
  expect(await resume(id)).toMatchObject({
    state: 'failed',
    choices: [{ value: 'merged-keys' }],
    progress: { counts: { written: 13_001 } },
  })
})

it.each([
  { name: 'empty', timestamps: 'keep', usesTransactions: true },
  { name: 'used', timestamps: 'now', usesTransactions: false },
] as const)(
  'keeps a value that a producer writes to an $name table during the copy',
  async ({ name, ...target }) => {
    // The second record of k0 must not count as older than the first one's copy.
    const records = [...numbered(300), { key: Buffer.from('k0'), value: json({ n: 'last' }) }]
    const source = await fill(
      name,
      records.map((record) => ({ ...record, timestampMs: Date.now() - 60_000 })),
    )
    await createTopic(laptop, name, COMPACTED)
    if (name === 'used') await produce(name, { key: Buffer.from('other'), value: json({}) })
    const id = await startSlowly({ source, target: { ...toLaptop(name), ...target } }, 100)
    await produce(name, { key: Buffer.from('k299'), value: json({ n: 'newer' }) })
    expect((await fixture.waitForEnd(id)).progress.counts).toMatchObject({ written: 300, filtered: 1 })
    const table = new Map(
      (await readPartitions(laptop, name)).flat().map(({ key, value }) => [String(key), String(value)]),
    )
    expect([table.get('k299'), table.get('k0')]).toEqual(['{"n":"newer"}', '{"n":"last"}'])
  },
)

it.each([
  { name: 'transactional', usesTransactions: true, counts: { written: 300, filtered: 1 } },
  { name: 'idempotent', usesTransactions: false, counts: { written: 300, filtered: 1 } },
  { name: 'released', usesTransactions: true, counts: { written: 301, filtered: 0 } },
  { name: 'anonymous', usesTransactions: false, counts: null },
])(
  'tells its own records from a value that arrives during a pause: $name',
  async ({ name, usesTransactions, counts }) => {
    const records = [...numbered(300), { key: Buffer.from('k0'), value: json({ n: 'last' }) }]
    const source = await fill(
      name,
      records.map((record) => ({ ...record, timestampMs: Date.now() - 60_000 })),
    )
    await createTopic(laptop, name, COMPACTED)
    const id = await startSlowly({
      source,
      target: { ...toLaptop(name), usesTransactions, timestamps: 'now' },
    })
    await pause(id)
    const producer = laptop.producer({ isIdempotent: false })
    await producer.send({ topic: name, key: Buffer.from('k299'), value: json({ n: 'newer' }) })
    await producer.close()
    const file = path.join(dataDirectory, 'copies', `${id}.position.json`)
    const position = JSON.parse(fs.readFileSync(file, 'utf8'))
    if (name === 'released') position.data.producerIds = undefined
    if (name === 'anonymous') position.data.producerIds.push(-1)
    fs.writeFileSync(file, JSON.stringify(position))
    expect(await resume(id)).toMatchObject(
      counts === null
        ? { state: 'failed', choices: [{ value: 'outdated' }] }
        : { state: 'done', progress: { counts } },
    )
    const last = (await readPartitions(laptop, name)).flat().findLast(({ key }) => String(key) === 'k299')
    expect(String(last?.value).includes('newer')).toBe(name !== 'released')
  },
)
