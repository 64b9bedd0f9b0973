/** `loupe mirror` with Java's MirrorMaker 2 and its client, and with Apache Kafka on either side. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'
import {
  createTopic,
  numberedRecords,
  readContents,
  readGroupOffset,
  readRecords,
} from '../../../broker/ecosystem/connect/testing/mirror-fixture.ts'
import { startApacheKafka } from '../apache-kafka.ts'
import { expectEqual } from '../checks.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import type { Program, RunContext } from '../program.ts'
import { javaCommand } from '../toolchains.ts'
import { type StartedMirror, startJavaMirror, startLoupeMirror, writeMirrorFile } from './mirror-processes.ts'

const SETTINGS = {
  topics: 'orders',
  'east.consumer.isolation.level': 'read_committed',
  'west.exactly.once.source.support': 'enabled',
  'dedicated.mode.enable.internal.rest': 'true',
  listeners: 'http://127.0.0.1:0',
  'sync.group.offsets.enabled': 'true',
  ...Object.fromEntries(
    ['emit.checkpoints', 'sync.group.offsets', 'refresh.groups', 'refresh.topics'].map((name) => [
      `${name}.interval.seconds`,
      1,
    ]),
  ),
}
const TRANSACTION_RECORDS = 100
const WRITE_INTERVAL_MS = 50

interface Clients {
  readonly east: KafkaClient
  readonly west: KafkaClient
}

export const mirrorPrograms: readonly Program[] = [
  {
    name: 'Mirror takeover',
    toolchain: 'java',
    package: 'kafka',
    checksDescription:
      '`RemoteClusterUtils` reads exact offsets from the checkpoints of `loupe mirror`; MirrorMaker 2 continues a killed Loupe mirror, and Loupe continues after it: no record is lost or repeated',
    timeoutMs: 420_000,
    run: async (run) => withClients(run, (await run.startCluster()).bootstrap, takeOver),
  },
  {
    name: 'Mirror with Apache Kafka',
    toolchain: 'java',
    package: 'kafka',
    checksDescription:
      '`loupe mirror` copies transactions, configs and exact group offsets to and from Apache Kafka, exactly once',
    timeoutMs: 300_000,
    run: async (run) => withClients(run, await startApacheKafka(run), mirrorBothWays),
  },
]

function withClients(
  run: RunContext,
  westBootstrap: string,
  use: (run: RunContext, westBootstrap: string, clients: Clients) => Promise<void>,
): Promise<void> {
  return withLoupeClient(run, (east) =>
    withLoupeClient({ ...run, bootstrap: westBootstrap }, (west) => use(run, westBootstrap, { east, west })),
  )
}

async function takeOver(run: RunContext, westBootstrap: string, { east, west }: Clients): Promise<void> {
  const file = writeMirrorFile(run, [run.bootstrap, westBootstrap], SETTINGS)
  const write = await openWriter(east)
  const flow = { source: east, target: west, remoteTopic: 'east.orders' }
  await write(10)
  const loupe = startLoupeMirror(run, file)
  await expectCopy(loupe, flow)
  const groups = await expectExactGroups(loupe, flow)
  const groupIds = groups.map(({ groupId }) => groupId)
  const output = await run.commands.run(javaCommand('TranslateOffsets', [westBootstrap, 'east', ...groupIds]))
  expectEqual('RemoteClusterUtils', output.trim().split(/\r?\n/), [
    'hops 1',
    ...groups.map(({ groupId, offset }) => `${groupId} east.orders-0 ${offset} note`),
  ])

  const writeWhile = async (action: () => Promise<void>) => {
    const end = new AbortController()
    const grow = async () => {
      while (!end.signal.aborted) await Promise.all([write(1), sleep(WRITE_INTERVAL_MS)])
    }
    await Promise.all([action().finally(() => end.abort()), grow()])
  }
  await writeWhile(async () => {
    await loupe.waitUntil(
      async () => (await readRecords(west, 'east.orders')).length > 20 * TRANSACTION_RECORDS,
    )
    await loupe.stop('SIGKILL')
  })
  await write(2)
  // A Java worker exits if it starts before the session of the killed one has expired.
  for (const [client, groupId] of [
    [west, 'east-mm2'],
    [east, 'west-mm2'],
  ] as const)
    while ((await client.admin.describeGroups([groupId]))[0]?.members.length !== 0)
      await sleep(WRITE_INTERVAL_MS)
  const java = startJavaMirror(run, file)
  await expectCopy(java, flow)
  const lastLoupe = startLoupeMirror(run, file)
  await lastLoupe.waitUntil(() => lastLoupe.stderr().includes('east->west: Waiting, because another process'))
  await writeWhile(() => java.stop())
  await write(2)
  await expectCopy(lastLoupe, flow)
}

async function mirrorBothWays(
  run: RunContext,
  westBootstrap: string,
  { east, west }: Clients,
): Promise<void> {
  const settings = {
    ...SETTINGS,
    'west->east.enabled': 'true',
    'east.exactly.once.source.support': 'enabled',
  }
  const writers = await Promise.all([east, west].map(openWriter))
  await Promise.all(writers.map((write) => write(5)))
  const loupe = startLoupeMirror(run, writeMirrorFile(run, [run.bootstrap, westBootstrap], settings))
  for (const flow of [
    { source: east, target: west, remoteTopic: 'east.orders' },
    { source: west, target: east, remoteTopic: 'west.orders' },
  ]) {
    await expectCopy(loupe, flow)
    await Promise.all(writers.map((write) => write(5)))
    await expectCopy(loupe, flow)
    await expectExactGroups(loupe, flow)
    const query = { type: 'topic', name: flow.remoteTopic, keys: ['retention.ms'] } as const
    expectEqual(
      'retention.ms',
      (await flow.target.admin.describeConfigs([query]))[0]?.configs[0]?.value,
      '3600000',
    )
  }
  expectEqual(
    'warnings',
    loupe
      .stderr()
      .split('\n')
      .filter((line) => !/^$|Started\.$/.test(line)),
    [],
  )
}

/** Creates `orders`. The function commits transactions, and aborts one before every third. */
async function openWriter(client: KafkaClient): Promise<(transactionCount: number) => Promise<void>> {
  await createTopic(client, 'orders', { partitionCount: 2, configs: { 'retention.ms': '3600000' } })
  const producer = client.transactionalProducer({ transactionalId: 'shop' })
  let count = 0
  return async (transactionCount) => {
    for (const last = count + transactionCount; count < last; count += 1)
      for (const end of count % 3 === 1 ? (['abort', 'commit'] as const) : (['commit'] as const)) {
        await producer.begin()
        await producer.sendBatch(
          'orders',
          numberedRecords(count * TRANSACTION_RECORDS, TRANSACTION_RECORDS, count % 2),
        )
        await producer[end]()
      }
  }
}

interface Flow {
  readonly source: KafkaClient
  readonly target: KafkaClient
  readonly remoteTopic: string
}

async function expectCopy(mirror: StartedMirror, { source, target, remoteTopic }: Flow): Promise<void> {
  // The markers of the last commit can follow its response.
  await mirror.waitUntil(async () =>
    (await source.admin.listTransactions()).transactions.every(
      ({ transactionalId, state }) => transactionalId !== 'shop' || state === 'CompleteCommit',
    ),
  )
  const originals = await readContents(source, 'orders')
  await mirror.waitUntil(async () => (await readRecords(target, remoteTopic)).length >= originals.length)
  expectEqual(remoteTopic, await readContents(target, remoteTopic), originals)
}

/** Commits groups in the middle of transactions, and returns their offsets on the target. */
async function expectExactGroups(mirror: StartedMirror, { source, target, remoteTopic }: Flow) {
  const [originals, copies] = [await readRecords(source, 'orders'), await readRecords(target, remoteTopic)]
  const groups = []
  for (const index of [50, 250, 490]) {
    const groupId = `${remoteTopic}-readers-${index}`
    const read = () => readGroupOffset(target, groupId, { topic: remoteTopic, partition: 0 })
    const offset = originals[index]?.offset ?? -1
    await source.admin.alterGroupOffsets(groupId, [
      { topic: 'orders', partition: 0, offset, metadata: 'note' },
    ])
    await mirror.waitUntil(async () => (await read()) !== null)
    expectEqual(groupId, await read(), copies[index]?.offset)
    groups.push({ groupId, offset: copies[index]?.offset })
  }
  return groups
}
