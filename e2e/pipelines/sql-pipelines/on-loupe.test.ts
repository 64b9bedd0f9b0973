/**
 * Generated pipelines from a database through streaming SQL into a database, built with the command and its defaults.
 * The sink's tables must equal the same queries in the source.
 */
import { afterAll, beforeAll, it, vi } from 'vitest'
import {
  WORKLOAD_SERVERS,
  type WorkloadServer,
} from '#broker/ecosystem/connect/testing/workloads/workload-servers'
import { IS_SEARCH, listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openPipelineCluster } from './pipeline-cluster.ts'
import { type Pipeline, runPipeline } from './run-pipeline.ts'

const PRODUCTS = ['PostgreSQL', 'MySQL', 'PostgreSQL', 'MySQL', 'PostgreSQL', 'MariaDB', 'PostgreSQL']
const CONVERTERS = [
  null,
  'io.confluent.connect.avro.AvroConverter',
  'io.confluent.connect.protobuf.ProtobufConverter',
  'io.confluent.connect.json.JsonSchemaConverter',
]
/** With seed 1, these reach each server, converter, shape of the rows, sink, number of partitions and size. */
const RELEASE_SEEDS = [4, 6, 7, 14]
/** The snapshot of one seed in 16 takes several fetches of 10,000 rows. */
const isLarge = (seed: number) => seed % 16 === 7

const servers = new Map<string, WorkloadServer>()

beforeAll(() => void vi.stubEnv('LOUPE_HOME', createTemporaryFolder()))
afterAll(async () => {
  vi.unstubAllEnvs()
  for (const server of servers.values()) await server.stop()
})

for (const seed of listSeeds(1, IS_FULL_RUN ? RELEASE_SEEDS : [])) {
  const index = seed - 1
  const product = WORKLOAD_SERVERS.find(({ name }) => name === PRODUCTS[index % PRODUCTS.length])
  if (product === undefined) throw new RangeError(`The seed ${seed} has no server.`)
  const { name, skipReason, start } = product
  const pipeline: Pipeline = {
    seed,
    converter: CONVERTERS[index % CONVERTERS.length] ?? null,
    isFlat: Math.floor(index / CONVERTERS.length) % 2 === 1,
    sinkVendor: index % 5 < 3 ? 'confluent' : 'debezium',
    rowCount: isLarge(seed) ? 12_000 : 40,
    stepCount: IS_FULL_RUN || IS_SEARCH ? 6 : 3,
  }
  const partitionCount = index % 3 === 1 ? 3 : 1
  const choices = [
    name,
    pipeline.converter?.split('.').at(-1) ?? 'the default converter',
    pipeline.isFlat ? 'flat rows' : 'envelopes',
    `num.partitions=${partitionCount}`,
  ]
  it(`equals the source for seed ${seed}: ${choices.join(', ')}`, {
    ...skipUnless(skipReason === null, skipReason ?? ''),
    timeout: scaleTimeout(600_000),
  }, async ({ onTestFinished }) => {
    const server = servers.get(name) ?? (await start())
    servers.set(name, server)
    const cluster = await openPipelineCluster(partitionCount)
    onTestFinished(async () => {
      await cluster.stop()
      // PostgreSQL has ten replication slots.
      if (name === 'PostgreSQL')
        await server.run('public', [
          'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active',
        ])
    })
    const worker = {
      url: () => cluster.current().connect ?? '',
      create: cluster.createConnector,
      restart: (connector: string) => cluster.loupe('connectors', 'restart', connector),
      restartAll: cluster.restart,
    }
    await runPipeline(pipeline, { server, cluster, worker })
  })
}
