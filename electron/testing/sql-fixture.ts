/** A fixture for SQL tests and benchmarks. It starts the app's services and connects them to a real cluster. */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { silentLogger } from '#broker/base/logger'
import { KafkaClient, type ProducerRecord } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import type { GuardMode } from '#contract/app/connections'
import { listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { SqlProgress, SqlScope } from '#contract/kafka/sql'
import { ConnectionId } from '#contract/values'
import { createHeadlessPlatform } from '../platform/headless/headless-platform.ts'
import type { SqlOptions } from '../services/sql/sql-service.ts'
import { createApp } from '../wiring/create-app.ts'
import { addTopic } from './changes-fixture.ts'
import { PLAINTEXT_SETTINGS } from './connections-fixture.ts'
import { runInProcess } from './run-in-process.ts'

export const CALL_CONTEXT = { signal: new AbortController().signal }

interface RunOptions {
  readonly connectionId?: ConnectionId
  readonly scope?: SqlScope
  readonly limits?: { readonly readTimeoutMs: number }
  readonly parameters?: Record<string, string>
  readonly filesFolder?: string
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: SqlProgress) => void
}

export type SqlFixture = Awaited<ReturnType<typeof openSqlFixture>>

export async function openSqlFixture(cluster: RunningCluster, sqlOptions: SqlOptions = {}) {
  const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-sql-test-'))
  const platform = createHeadlessPlatform({ dataDirectory, notice: null })
  const app = await createApp({
    platform,
    sql: sqlOptions,
    logger: silentLogger,
    isDemoAllowed: false,
    printNotice: () => {},
  })
  const { services } = app
  const connectionSettings = {
    ...PLAINTEXT_SETTINGS,
    bootstrapServers: cluster.bootstrap,
    schemaRegistry: cluster.schemaRegistry ?? null,
  }
  const saveConnection = async (name: string, guard: GuardMode) => {
    const profile = { ...connectionSettings, name, guard, color: 1, environment: 'development' } as const
    return ConnectionId.parse((await services.connections.save(profile, CALL_CONTEXT)).id)
  }
  const connectionId = await saveConnection('Shop', 'open')
  const client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  const producer = client.producer()
  const createTopic = (name: string, partitionCount = 1) =>
    addTopic(services.changes, {
      connectionId,
      name,
      partitionCount,
      replicationFactor: 1,
      configs: { 'retention.ms': '-1' },
    })
  const produce = (topic: string, records: readonly (string | Partial<ProducerRecord>)[]) =>
    Promise.all(
      records.map((record) =>
        producer.send({
          topic,
          key: null,
          value: null,
          ...(typeof record === 'string' ? { value: Buffer.from(record) } : record),
        }),
      ),
    )
  let whenEndpointOpen: Promise<unknown> | undefined
  const openCommandEndpoint = () => (whenEndpointOpen ??= app.openCommandEndpoint())
  return {
    services,
    openCommandEndpoint,
    /** Runs the command on this connection, in the test's process and with the threads of this app. */
    command: async (args: readonly string[], input: string | Buffer = '') => {
      await openCommandEndpoint()
      const surroundings = { input, cwd: dataDirectory, env: { LOUPE_HOME: dataDirectory } }
      const { exitCode: status, ...output } = await runInProcess(['-c', 'Shop', ...args], surroundings)
      return { status, ...output }
    },
    dataDirectory,
    connectionId,
    saveConnection,
    client,
    createTopic,
    produce,
    /** Creates the topic with these records. */
    fillTopic: async (topic: string, records: Parameters<typeof produce>[1], partitionCount = 1) => {
      await createTopic(topic, partitionCount)
      await produce(topic, records)
    },
    run: async (text: string, options: RunOptions = {}) => {
      const { scope = 'all', parameters = {}, filesFolder, limits, signal = CALL_CONTEXT.signal } = options
      for await (const event of services.sql.run(
        { connectionId: options.connectionId ?? connectionId, text, scope, parameters, filesFolder, limits },
        { signal },
      )) {
        if ('step' in event) options.onProgress?.(event)
        else if (event.result !== null)
          return {
            ...event.result,
            notes: listMessages(event.result.caveats),
            runId: event.id,
            rows: await services.sql.rows({ runId: event.id, offset: 0 }, CALL_CONTEXT),
          }
      }
      throw new AppError('cancelled', 'The run has no result.')
    },
    close: async () => {
      await producer.close()
      await client.close()
      await app.dispose()
      fs.rmSync(dataDirectory, { recursive: true, force: true })
    },
  }
}
