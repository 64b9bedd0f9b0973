/** Loupe and the real Debezium capture the same generated changes. Their keys, values and schemas must be equal. */
import fs from 'node:fs'
import path from 'node:path'
import type { KafkaClient } from '#broker/client'
import {
  generateCaptured,
  listAllSamples,
} from '../../../broker/ecosystem/connect/testing/workloads/generate-workload.ts'
import {
  WORKLOAD_SERVERS,
  type WorkloadServer,
} from '../../../broker/ecosystem/connect/testing/workloads/workload-servers.ts'
import { listSeeds } from '../../../broker/testing/case-counts.ts'
import { CheckFailure } from '../checks.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import type { Program, RunContext } from '../program.ts'
import { CACHE_FOLDER } from '../toolchains.ts'
import { type StartedWorker, startJavaWorker, startLoupeWorker } from './connect-workers.ts'
import { type CapturedEvent, findDifferences, withoutDebeziumFailures } from './debezium-differences.ts'

const SEED_COUNT = 26
const SPACE = 'store'

export const debeziumPrograms: Program[] = WORKLOAD_SERVERS.map(({ name, skipReason, start }) => ({
  name: `Debezium events: ${name}`,
  toolchain: 'debezium',
  otherToolchains: ['java'],
  package: 'debezium',
  checksDescription:
    'Loupe and Debezium write the same events for generated tables and changes, except for the known differences',
  timeoutMs: 400_000,
  isSingleBroker: true,
  skipReason: () => skipReason,
  run: async (run) => {
    const server = await start()
    await withLoupeClient(run, (client) => compare(run, { name, server, client })).finally(() =>
      server.stop(),
    )
  },
}))

async function compare(
  run: RunContext,
  { name, server, client }: { name: string; server: WorkloadServer; client: KafkaClient },
) {
  const dialect = withoutDebeziumFailures(server.dialect)
  const workloads = [
    ...listAllSamples(dialect),
    ...listSeeds(SEED_COUNT).map((seed) => generateCaptured(dialect, seed)),
  ]
  await server.createSpace(SPACE)
  await server.run(SPACE, [
    'CREATE TABLE c_marks (k int PRIMARY KEY)',
    ...workloads.flatMap(({ setup }) => setup),
  ])
  const sides: Awaited<ReturnType<typeof capture>>[] = []
  for (const [id, startWorker] of [startLoupeWorker, startJavaWorker].entries()) {
    const topics = ['config', 'offset', 'status'].map((kind) => [`${kind}.storage.topic`, `${kind}-${id}`])
    const worker = await startWorker(run, {
      'offset.storage.partitions': 1,
      'group.id': `worker-${id}`,
      ...Object.fromEntries(topics),
    })
    const config = {
      ...server.captureConfig(SPACE, id),
      'schema.history.internal.kafka.bootstrap.servers': run.bootstrap,
    }
    const side = await capture(worker, { client, topic: `events-${id}`, config })
    await side.waitFor('"snapshot":"last"')
    sides.push(side)
  }
  for (const step of workloads.flatMap(({ steps }) => steps)) await server.run(SPACE, step)
  await server.run(SPACE, ['INSERT INTO c_marks VALUES (1)'])
  for (const side of sides) await side.waitFor('c_marks.Envelope')
  const [loupe = [], debezium = []] = sides.map(({ events }) => events)
  const differences = workloads.flatMap((workload) =>
    findDifferences(workload, { product: name, loupe, debezium }),
  )
  if (differences.length === 0) return
  const file = path.join(CACHE_FOLDER, `debezium-${name}.txt`)
  fs.writeFileSync(file, [...new Set(differences)].join('\n'))
  throw new CheckFailure(
    `${path.relative('.', file)} lists the differences, such as ${differences[0]?.slice(0, 200)}`,
  )
}

async function capture(
  worker: StartedWorker,
  { client, topic, config }: { client: KafkaClient; topic: string; config: object },
) {
  await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
  await worker.waitUntilHealthy()
  await worker.call('PUT /connectors/capture/config', {
    ...config,
    'topic.prefix': 'shop',
    'include.schema.changes': 'true',
    'schema.history.internal.kafka.topic': 'history',
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'value.converter.replace.null.with.default': 'false',
    transforms: 'one',
    'transforms.one.type': 'org.apache.kafka.connect.transforms.RegexRouter',
    'transforms.one.regex': '.*',
    'transforms.one.replacement': topic,
  })
  const events: CapturedEvent[] = []
  const reader = client.compactedTopicReader({
    topic,
    isFollowing: false,
    onRecord: ({ key, value }) => events.push({ key: String(key), value: String(value) }),
  })
  const waitFor = (text: string) =>
    worker.waitUntil(async () => {
      const status = (await worker.send('GET /connectors/capture/status')).text
      if (status.includes('FAILED'))
        throw new CheckFailure(status.replace(/.*Caused by: /, '').slice(0, 1_000))
      await reader.catchUp()
      return events.at(-1)?.value.includes(text) === true
    })
  return { events, waitFor }
}
