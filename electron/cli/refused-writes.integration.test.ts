/** The writes that `e2e/writes/write-guarantees.test.ts` does not generate: odd input, later records, and the choices of a refusal. */

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { type KafkaClient, partitionForKey } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { createTestClient, readPartitions } from '../testing/copy-fixture.ts'

const loupe = createCommandFixture()
let cluster: RunningCluster
let client: KafkaClient

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  client = createTestClient(cluster.bootstrap)
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
  loupe.remove()
})

const run = (line: string, input = '') =>
  loupe.call(
    [...line.split(' '), '-b', cluster.bootstrap, '--schema-registry', cluster.schemaRegistry ?? '', '--yes'],
    input,
  )
const save = (name: string, text: string) => fs.writeFileSync(path.join(loupe.dataDirectory, name), text)
const readValues = async (topic: string) =>
  (await readPartitions(client, topic)).flat().map(({ value }) => value && String(value))
const refusedWith = (flag: string) => ({ status: 3, stderr: expect.stringContaining(flag) })

async function createTopic(name: string, configs: Record<string, string> = {}) {
  await client.admin.createTopics([
    { name, partitionCount: 1, replicationFactor: 1, configs: new Map(Object.entries(configs)) },
  ])
}

async function write(topic: string, records: readonly (readonly [string, string | null, number])[]) {
  const producer = client.producer()
  for (const [key, value, ageMs] of records)
    await producer.send({
      topic,
      key: Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
      timestampMs: Date.now() - ageMs,
    })
  await producer.close()
}

it('joins indented objects, and refuses a list, a printed record and a line that is not JSON', async () => {
  await createTopic('orders')
  const objects = [1, 2, 3].map((id) => JSON.stringify({ id, lines: [{ sku: 'a b' }] }, null, 2))
  expect(await run('produce orders', objects.join('\r\n'))).toMatchObject({ status: 0 })
  expect((await readValues('orders')).map((text) => JSON.parse(text ?? ''))).toEqual(
    objects.map((text) => JSON.parse(text)),
  )
  const printed = await loupe.call(['consume', 'orders', '--format', 'json', '-b', cluster.bootstrap])
  expect(await run('produce orders', printed.stdout)).toMatchObject(refusedWith('--value-format text'))
  expect(await run('produce orders', '[\n  1\n]\n')).toMatchObject(refusedWith('--value-format text'))
  expect(await run('produce orders', '{"id":4}\n{"id":5,}\n')).toMatchObject(
    refusedWith('--allow unreadable'),
  )
  expect(await readValues('orders')).toHaveLength(3)
  expect(await run('produce orders --allow unreadable', '{"id":5,}\n')).toMatchObject({ status: 0 })
})

it('stops at a late record that is refused, and says how many were written', async () => {
  await createTopic('late')
  const { status, stderr } = await run(
    'produce late',
    `${'{"id":1}\n'.repeat(6_000)}{"id":"••••"}\n{"id":2}\n`,
  )
  expect([status, stderr]).toEqual([1, expect.stringMatching(/Line 6001: .*Written to late: 6,?000 records/)])
  expect(await readValues('late')).toHaveLength(6_000)
})

it.each([
  ['kcat', { topic: 'a', partition: 0, offset: 0, tstype: 'create', payload: '\0\0\ufffd' }, 'U+FFFD'],
  ['sql', { _key: '0xff01', amount: 1 }, 'unhex(_key[3:])'],
  ['spreadsheet', { key: 'k', value: 'v', timestamp: 45_355 }, 'look like dates'],
])('refuses a file in which %s has changed the form of the data', async (tool, row, cause) => {
  await createTopic(tool, { 'retention.ms': '-1' })
  save(`${tool}.ndjson`, `${JSON.stringify(row)}\n`)
  const result = await run(`import ${tool}.ndjson ${tool}`)
  expect(result).toMatchObject(refusedWith('--allow unreadable'))
  expect(result.stderr).toContain(cause)
  expect(await readValues(tool)).toEqual([])
  expect(await run(`import ${tool}.ndjson ${tool} --allow unreadable`)).toMatchObject({ status: 0 })
  expect(await readValues(tool)).toHaveLength(1)
})

it('asks before a restore replaces newer values, but not for history that the source itself replaces', async () => {
  await createTopic('backup')
  await createTopic('prices', { 'cleanup.policy': 'compact' })
  await write('backup', [
    ['lamp', 'first', 9_000],
    ['lamp', 'second', 8_000],
    ['desk', 'old', 8_000],
  ])
  for (const _ of [1, 2]) expect(await run('copy backup prices')).toMatchObject({ status: 0 })
  await write('prices', [['desk', null, 0]])
  expect(await run('copy backup prices')).toMatchObject(refusedWith('--skip-outdated'))
  await run('copy backup prices --skip-outdated')
  expect(await readValues('prices')).toEqual(['first', 'second', 'old', 'second', 'old', null, 'second'])
  await run('copy backup prices --allow outdated')
  expect((await readValues('prices')).at(-1)).toBe('old')
})

it('copies a compacted topic again into the same partitions, also if partitions were added', async () => {
  const configs = new Map([['cleanup.policy', 'compact']])
  await client.admin.createTopics([{ name: 'grown', partitionCount: 8, replicationFactor: 1, configs }])
  const producer = client.producer()
  for (const [count, keyCount, ageMs] of [
    [3, 40, 9_000],
    [8, 20, 0],
  ] as const)
    for (let id = 0; id < keyCount; id += 1) {
      const key = Buffer.from(`customer-${id}`)
      await producer.send({
        topic: 'grown',
        key,
        value: key,
        partition: partitionForKey(key, count),
        timestampMs: Date.now() - ageMs,
      })
    }
  await producer.close()
  for (const _ of [1, 2]) expect(await run('copy grown grown.copy')).toMatchObject({ status: 0 })
  const listKeys = async (topic: string) =>
    (await readPartitions(client, topic)).map((records) => new Set(records.map(({ key }) => String(key))))
  expect(await listKeys('grown.copy')).toEqual(await listKeys('grown'))
})

it('refuses more bytes than the target keeps', async () => {
  await createTopic('small', { 'retention.bytes': '1000', 'segment.bytes': String(1024 * 1024) })
  save('large.txt', `${'x'.repeat(1_000)}\n`.repeat(1_500))
  expect(await run('import large.txt small --file-format lines')).toMatchObject(
    refusedWith('retention.bytes'),
  )
})

it('asks which of several types a text is', async () => {
  await createTopic('events')
  save('events.proto', 'syntax = "proto3"; message Paid { int32 id = 1; } message Sent { int32 id = 1; }')
  await run('schemas register events-value events.proto')
  const producer = client.producer()
  // The schema has the id 1, and the bytes behind it select its first or its second message.
  for (const index of ['00', '0202'])
    await producer.send({ topic: 'events', key: null, value: Buffer.from(`0000000001${index}0801`, 'hex') })
  await producer.close()
  save('event.json', '{"id":7}')
  for (const line of ['produce events event.json', 'import event.json events']) {
    expect(await run(line)).toMatchObject(refusedWith('--value-type Paid'))
    const { status, stderr } = await run(`${line} --value-type Paid`)
    expect(status, stderr).toBe(0)
    expect((await readValues('events')).at(-1)).toBe('\0\0\0\0\x01\0\b\x07')
  }
})

it('imports although some coordinators are on a dead broker', async () => {
  const configs = {
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '4',
    'transaction.state.log.replication.factor': '1',
    'transaction.state.log.min.isr': '1',
    'transaction.state.log.num.partitions': '4',
  }
  const pair = await startTestCluster({ brokers: 2, configs })
  onTestFinished(() => pair.stop())
  save('one.txt', 'a\n')
  const importTo = (topic: string) => loupe.call(['import', 'one.txt', topic, '-b', pair.bootstrap, '--yes'])
  expect(await importTo('before')).toMatchObject({ status: 0 })
  await pair.supervisor.act(2, 'stop')
  const watcher = createTestClient(pair.bootstrap)
  const countBrokers = async () => (await watcher.metadata({ topics: [], fresh: true })).brokers.length
  await expect.poll(countBrokers, { timeout: WAIT_TIMEOUT_MS }).toBe(1)
  await watcher.close()
  for (let count = 0; count < 3; count += 1) expect(await importTo('after')).toMatchObject({ status: 0 })
})
