/** An application that loses nothing for good and repeats nothing can still fail a run: it must pass its audit in each partition. */
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { HttpServer } from '#broker/system/http/http-server'
import { CASE_STEP } from '#broker/testing/case-counts'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openControlPort } from '../../electron/control/control-port.ts'
import { startCluster } from '../../electron/library.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'

const INPUT_INTERVAL_MS = 150
const KINDS = [
  {
    name: 'stalls',
    flags: '--timeout 20',
    verdict: 'never-recovered',
    seen: 'stalls.in-0, where records wait',
  },
  { name: 'reorders', flags: '--match id', verdict: 'audit-failed', seen: 'out of order' },
  { name: 'drops', flags: '--timeout 20', verdict: 'audit-failed', seen: 'produced no output' },
  { name: 'stores', flags: '--fail-on cannot-tell', verdict: 'cannot-tell', seen: 'Loss was not checked' },
] as const

let cluster: Awaited<ReturnType<typeof startCluster>>
let control: HttpServer

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, profile: 'fast' })
  control = await openControlPort(cluster.supervisor, 0)
})

afterAll(async () => {
  await control.close()
  await cluster.stop()
})

/** Feeds two partitions, and processes them with the mistake that `name` stands for. Returns a function that stops both. */
async function startApplication(name: (typeof KINDS)[number]['name']) {
  await cluster.createTopic(`${name}.in`, { partitions: 2 })
  await cluster.createTopic(`${name}.out`, { partitions: 1 })
  const kafka = new kafkajs.Kafka({
    clientId: name,
    brokers: cluster.bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 30_000,
    retry: { retries: 50, maxRetryTime: 1_000 },
  })
  const producer = kafka.producer({
    idempotent: true,
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
  })
  const consumer = kafka.consumer({ groupId: name, heartbeatInterval: 300, maxWaitTimeInMs: 200 })
  let joinCount = 0
  consumer.on(consumer.events.GROUP_JOIN, () => {
    joinCount += 1
    if (name === 'stalls' && joinCount > 1) consumer.pause([{ topic: `${name}.in`, partitions: [0] }])
  })
  await producer.connect()
  await consumer.subscribe({ topic: `${name}.in`, fromBeginning: true })
  const done = new Set<string>()
  await consumer.run({
    eachBatch: async ({ batch }) => {
      const fresh = batch.messages.filter(({ value }) => !done.has(String(value)))
      const kept = fresh.filter(({ offset }) => name !== 'drops' || Number(offset) % 9 !== 4)
      const messages = (name === 'reorders' ? kept.toReversed() : kept).map(({ key, value }) => ({
        key,
        value,
      }))
      if ((name === 'reorders' || name === 'drops') && messages.length > 0)
        await producer.send({ topic: `${name}.out`, messages })
      for (const { value } of fresh) done.add(String(value))
    },
  })
  const stop = new AbortController()
  const feeding = (async () => {
    for (let id = 0; !stop.signal.aborted; id += 2) {
      const partition = (id / 2) % 2
      const records = [id, id + 1].map((each) => ({
        partition,
        key: `k${partition}`,
        value: `{"id":${each}}`,
      }))
      await cluster.produce(`${name}.in`, records)
      await sleep(INPUT_INTERVAL_MS)
    }
  })()
  await expect.poll(() => done.size, { timeout: scaleTimeout(60_000) }).toBeGreaterThan(30)
  return async () => {
    stop.abort()
    await Promise.all([feeding, consumer.disconnect(), producer.disconnect()])
  }
}

// The last two spend most of their time waiting for the limits of learning, so only a search runs them.
it.each(CASE_STEP === 1 ? KINDS : KINDS.slice(0, 2))(
  'does not pass an application that $name',
  { timeout: scaleTimeout(200_000) },
  async (kind) => {
    const stop = await startApplication(kind.name)
    const fixture = createCommandFixture()
    const line = `clients survive ${kind.name} --yes --format json -b ${cluster.bootstrap} --control-port ${control.port} --fault rebalance ${kind.flags}`
    const { status, stdout, stderr } = await fixture.run(line.split(' ')).finally(async () => {
      await stop()
      fixture.remove()
    })
    expect(JSON.parse(stdout), stderr).toMatchObject([
      { verdict: kind.verdict, seen: expect.stringContaining(kind.seen) },
    ])
    expect(status).toBe(1)
  },
)
