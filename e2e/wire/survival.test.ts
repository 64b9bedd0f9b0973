/**
 * Runs `loupe clients survive --command` against generated applications. The test reads the output with kafkajs, and
 * counts by itself what was lost and what came twice.
 */
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka, logLevel, Partitioners } from 'kafkajs'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { HttpServer } from '#broker/http/http-server'
import { listSeeds } from '#broker/testing/case-counts'
import { scaleTimeout } from '#broker/testing/time-limits'
import { formatShellCommand } from '#contract/logic/shell-command'
import { openControlPort } from '../../electron/control-port.ts'
import { startCluster } from '../../electron/library.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { Choices } from './survival/application.ts'

const APPLICATION = path.join(import.meta.dirname, 'survival/application.ts')
const KINDS = [
  { commit: 'early', retries: true, faults: ['rebalance', 'crash'], verdicts: ['lost', 'lost'] },
  {
    commit: 'transaction',
    retries: true,
    faults: ['crash', 'redelivery'],
    verdicts: ['survived', 'survived'],
  },
  {
    commit: 'after',
    retries: true,
    faults: ['refused-write', 'crash'],
    verdicts: ['survived', 'duplicates'],
  },
  { commit: 'after', retries: false, faults: ['refused-write'], verdicts: ['lost'] },
  {
    commit: 'after',
    retries: false,
    hasDeadLetters: true,
    faults: ['refused-write'],
    verdicts: ['survived'],
  },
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

it.each(listSeeds(KINDS.length))(
  'reports what the application did, seed %i',
  { timeout: scaleTimeout(400_000) },
  async (seed) => {
    const random = new SeededRandom(seed)
    const { faults, verdicts, ...kind } = KINDS[seed % KINDS.length] ?? KINDS[0]
    const choices: Choices = { ...kind, filters: random.below(3) === 0, fanOut: 1 + random.below(2) }
    const name = `app${seed}`
    for (const topic of ['in', 'out', 'DLT']) await cluster.createTopic(`${name}.${topic}`, { partitions: 1 })
    const kafka = new Kafka({
      clientId: 'feeder',
      brokers: [cluster.bootstrap],
      logLevel: logLevel.NOTHING,
      connectionTimeout: 30_000,
    })
    const feeder = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
    await feeder.connect()
    const stop = new AbortController()
    const feeding = (async () => {
      for (let offset = 0; !stop.signal.aborted; offset += 1) {
        const value = JSON.stringify({ id: `o${offset}`, kind: offset % 3 === 0 ? 'test' : 'real' })
        await feeder.send({ topic: `${name}.in`, messages: [{ value }] })
        await sleep(offset < 30 ? 0 : 300)
      }
      await feeder.disconnect()
    })()
    const fixture = createCommandFixture()
    onTestFinished(() => fixture.remove())
    const command = formatShellCommand([
      process.execPath,
      '--no-warnings',
      APPLICATION,
      cluster.bootstrap,
      name,
      JSON.stringify(choices),
    ])
    const line = `clients survive ${name} --yes --format json -b ${cluster.bootstrap} --control-port ${control.port} --fault ${faults.join(' --fault ')}`
    const { status, stdout, stderr } = await fixture
      .run([...line.split(' '), '--command', command])
      .finally(() => stop.abort())
    await feeding
    expect(stderr).toContain('by in.id = out.order.ref')
    const rows: { verdict: string; lostRecords: string[]; duplicateCount: number }[] = JSON.parse(stdout)
    expect(
      rows.map(({ verdict }) => verdict),
      stdout,
    ).toEqual(verdicts)
    expect(status).toBe(verdicts.every((verdict) => verdict === 'survived') ? 0 : 1)

    const counts = await countOutputs(kafka, name)
    for (const { value } of await cluster.records(`${name}.DLT`))
      counts[Number(JSON.parse(value ?? '').id.slice(1))] = choices.fanOut
    const offsets = Array.from({ length: counts.length }, (_, offset) => offset).filter(
      (offset) => !choices.filters || offset % 3 !== 0,
    )
    expect(rows.flatMap(({ lostRecords }) => lostRecords)).toEqual(
      offsets
        .filter((offset) => (counts[offset] ?? 0) < choices.fanOut)
        .map((offset) => `${name}.in-0@${offset}`),
    )
    if (kind.commit !== 'transaction')
      expect(rows.reduce((sum, row) => sum + row.duplicateCount, 0)).toBe(
        offsets.filter((offset) => (counts[offset] ?? 0) > choices.fanOut).length,
      )
    if (kind.retries && kind.commit !== 'early')
      expect(
        (await cluster.clients.describe(name)).findings.filter(({ severity }) => severity !== 'hint'),
      ).toEqual([])
  },
)

/** Returns the number of committed outputs for each input offset, up to the last input that came out. */
async function countOutputs(kafka: Kafka, name: string): Promise<(number | undefined)[]> {
  // The command has killed the application, perhaps in a transaction.
  await cluster.faults.cause({ action: 'fence', transactionalId: name }).catch(() => {})
  await cluster.produce(`${name}.out`, [{ value: 'end' }])
  const consumer = kafka.consumer({ groupId: `${name}.check`, maxWaitTimeInMs: 100 })
  const counts: number[] = []
  await consumer.subscribe({ topic: `${name}.out`, fromBeginning: true })
  await new Promise<void>((resolve) =>
    consumer.run({
      eachMessage: async ({ message: { value } }) => {
        if (String(value) === 'end') return resolve()
        const offset = Number(JSON.parse(String(value)).order.ref.slice(1))
        counts[offset] = (counts[offset] ?? 0) + 1
      },
    }),
  )
  await consumer.disconnect()
  return counts
}
