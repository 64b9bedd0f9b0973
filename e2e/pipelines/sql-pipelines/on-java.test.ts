/**
 * The generated pipelines with the capture and the sinks on Apache Kafka's Connect with Debezium, and Loupe's streaming SQL
 * between them. Java runs the configs that Loupe completes and exports, unchanged.
 */
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { Config } from '#broker/ecosystem/connect/settings'
import { WORKLOAD_SERVERS } from '#broker/ecosystem/connect/testing/workloads/workload-servers'
import { listSeeds } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionId } from '#contract/values'
import { PLAINTEXT_SETTINGS } from '../../../electron/testing/connections-fixture.ts'
import { CALL_CONTEXT, openSqlFixture } from '../../../electron/testing/sql-fixture.ts'
import { CommandRunner } from '../../interop/commands.ts'
import { startJavaWorker } from '../../interop/connect/connect-workers.ts'
import {
  DEBEZIUM_PLUGIN_PATH,
  DEBEZIUM_SINK_PLUGIN_PATH,
  fetchPackages,
  findUnavailableReason,
} from '../../interop/toolchains.ts'
import { openPipelineCluster, type PipelineCluster } from './pipeline-cluster.ts'
import { type Pipeline, runPipeline } from './run-pipeline.ts'

const TIMEOUT_MS = scaleTimeout(600_000)
const POSTGRES = WORKLOAD_SERVERS.find(({ name }) => name === 'PostgreSQL')
const skipReason = findUnavailableReason('java') ?? POSTGRES?.skipReason ?? null

describe('exported pipelines on Java', {
  ...skipUnless(skipReason === null, skipReason ?? ''),
  timeout: TIMEOUT_MS,
}, () => {
  let commands: CommandRunner
  beforeAll(async () => {
    vi.stubEnv('LOUPE_HOME', createTemporaryFolder())
    commands = new CommandRunner(path.join(createTemporaryFolder(), 'output.txt'))
    for (const name of ['java', 'debezium', 'debezium-sink'] as const) await fetchPackages(name, commands)
  }, TIMEOUT_MS)
  afterAll(async () => {
    vi.unstubAllEnvs()
    await commands.close()
  })

  for (const seed of listSeeds(2))
    it(`equals the source for seed ${seed}`, async ({ onTestFinished }) => {
      const server = await POSTGRES?.start()
      if (server === undefined) throw new RangeError('There is no server PostgreSQL.')
      onTestFinished(() => server.stop())
      const cluster = await openPipelineCluster(seed % 2 === 0 ? 3 : 1)
      onTestFinished(() => cluster.stop())
      const exporter = await openExporter(cluster)
      onTestFinished(() => exporter.close())
      const java = await startJavaWorker(
        { bootstrap: cluster.current().bootstrap, brokerCount: 1, folder: cluster.folder, commands },
        {
          'group.id': 'java',
          ...Object.fromEntries(
            ['config', 'offset', 'status'].map((kind) => [`${kind}.storage.topic`, `java-${kind}`]),
          ),
          'offset.storage.partitions': 1,
          'status.storage.partitions': 1,
          'plugin.path': `${DEBEZIUM_PLUGIN_PATH},${DEBEZIUM_SINK_PLUGIN_PATH}`,
        },
      )
      onTestFinished(() => java.stop('SIGKILL'))
      await java.waitUntilHealthy()
      /** Repeats a request that meets a rebalance. */
      const call = (request: string, body?: unknown) =>
        java.waitUntil(async () => {
          const { status, text } = await java.send(request, body)
          if (status === 409 || (status === 500 && text.includes('rebalance'))) return false
          expect(status, text).toBeLessThan(300)
          return true
        })
      const restart = (name: string) => call(`POST /connectors/${name}/tasks/0/restart`)
      const worker = {
        isJava: true,
        url: () => java.url,
        create: async (name: string, config: Config) =>
          call(`PUT /connectors/${name}/config`, await exporter.export({ ...config, name })),
        restart,
        restartAll: async () => {
          for (const name of ['capture', 'tables']) await restart(name)
        },
      }
      // Confluent's sink and converters are not on Maven Central.
      const pipeline: Pipeline = {
        seed,
        converter: null,
        isFlat: seed % 2 === 0,
        sinkVendor: 'debezium',
        rowCount: 40,
        stepCount: 6,
        // Loupe's export asks for this, because Debezium loses an unchanged large value when its row gets another key.
        logsOldRows: true,
      }
      await runPipeline(pipeline, { server, cluster, worker })
    })
})

/** Completes and exports a config as the form of a new connector does. */
async function openExporter(cluster: PipelineCluster) {
  const { bootstrap, connect: connectUrl } = cluster.current()
  const { services, close } = await openSqlFixture(cluster.current())
  const profile = {
    ...PLAINTEXT_SETTINGS,
    security: { ...PLAINTEXT_SETTINGS.security, connectUrls: connectUrl },
    bootstrapServers: bootstrap,
    name: 'With Connect',
    guard: 'open',
    color: 1,
    environment: 'development',
  } as const
  const connectionId = ConnectionId.parse((await services.connections.save(profile, CALL_CONTEXT)).id)
  return {
    export: async (config: Config) =>
      (await services.connect.export({ connectionId, connectUrl, config, completes: true }, CALL_CONTEXT))
        .config,
    close,
  }
}
