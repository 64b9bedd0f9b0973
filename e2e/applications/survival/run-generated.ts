/** Runs `loupe clients survive --command` against a generated application, and counts its output with kafkajs. */
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs, { type Kafka } from 'kafkajs'
import type { SurvivalFault } from '#broker/model/applications/fault'
import { formatShellCommand } from '#logic/shell/shell-command'
import type { startCluster } from '../../../electron/library.ts'
import { createCommandFixture } from '../../../electron/testing/command-fixture.ts'
import type { Choices } from './application.ts'

type Cluster = Awaited<ReturnType<typeof startCluster>>

const FIRST_INPUT_COUNT = 30

interface GeneratedRun {
  /** The group, and the prefix of the topics. */
  readonly name: string
  /** The name of the application, if it differs. */
  readonly client?: string | undefined
  readonly command: readonly string[]
  readonly choices: Pick<Choices, 'filters' | 'fanOut'>
  readonly faults: readonly SurvivalFault[]
  readonly controlPort: number
  readonly inputIntervalMs?: number
}

/** Returns the result of the command, and the input offsets that were really lost or repeated. */
export async function runGenerated(cluster: Cluster, run: GeneratedRun) {
  const { name, client = name, choices, faults, controlPort, inputIntervalMs = 300 } = run
  for (const topic of ['in', 'out', 'DLT']) await cluster.createTopic(`${name}.${topic}`, { partitions: 1 })
  const kafka = new kafkajs.Kafka({
    clientId: 'feeder',
    brokers: cluster.bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 30_000,
    retry: { retries: 20 },
  })
  const feeder = kafka.producer({
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    idempotent: true,
  })
  await feeder.connect()
  const stop = new AbortController()
  const feeding = (async () => {
    for (let offset = 0; !stop.signal.aborted; offset += 1) {
      const value = JSON.stringify({ id: `o${offset}`, kind: offset % 3 === 0 ? 'test' : 'real' })
      await feeder.send({ topic: `${name}.in`, messages: [{ value }] })
      await sleep(offset < FIRST_INPUT_COUNT ? 0 : inputIntervalMs)
    }
    await feeder.disconnect()
  })()
  const fixture = createCommandFixture()
  const line = `clients survive ${client} --yes --format json -b ${cluster.bootstrap} --control-port ${controlPort} --fault ${faults.join(' --fault ')}`
  const result = await fixture
    .run([...line.split(' '), '--command', formatShellCommand(run.command)])
    .finally(() => {
      stop.abort()
      fixture.remove()
    })
  await feeding
  const counts = await countOutputs(cluster, kafka, name)
  for (const { value } of await cluster.records(`${name}.DLT`))
    counts[Number(JSON.parse(value ?? '').id.slice(1))] = choices.fanOut
  // The last input can be half done, because the command has killed the application.
  const offsets = Array.from({ length: counts.length - 1 }, (_, offset) => offset).filter(
    (offset) => !choices.filters || offset % 3 !== 0,
  )
  return {
    ...result,
    lostOffsets: offsets.filter((offset) => (counts[offset] ?? 0) < choices.fanOut),
    repeatedOffsets: counts.flatMap((count = 0, offset) => (count > choices.fanOut ? offset : [])),
  }
}

/** Returns the number of committed outputs for each input offset, up to the last input that came out. */
async function countOutputs(cluster: Cluster, kafka: Kafka, name: string): Promise<(number | undefined)[]> {
  // The command has killed the application, perhaps in a transaction.
  const { clients } = await cluster.clients.list()
  for (const transactionalId of clients.flatMap((each) =>
    each.groups.includes(name) ? each.transactionalIds : [],
  ))
    await cluster.faults.cause({ action: 'fence', transactionalId })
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
