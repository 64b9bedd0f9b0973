/** A cluster with a schema registry and Kafka Connect, an allowed folder, and short calls for tests. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect } from 'vitest'
import { KafkaClient } from '../../../client/index.ts'
import type { StartClusterOptions } from '../../../launch/start-cluster.ts'
import { systemRuntime } from '../../../system/index.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'
import { scaleTimeout } from '../../../testing/time-limits.ts'
import type { ConnectOptions } from '../worker-options.ts'

/** The options of `expect.poll` for something that a task does. */
export const SOON = { timeout: scaleTimeout(30_000), interval: 100 }

/** The converters for plain text. */
export const STRING_CONVERTERS = { 'key.converter': 'StringConverter', 'value.converter': 'StringConverter' }

/** The result of `openConnectFixture`. */
export type ConnectFixture = Awaited<ReturnType<typeof openConnectFixture>>

/** Calls the REST API at `url`. A string is sent as it is. */
export async function callConnect(url: string, request: string, body?: unknown) {
  const [method = '', route = ''] = request.split(' ')
  const text = typeof body === 'string' ? body : JSON.stringify(body)
  const response = await fetch(url + route, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body === undefined ? {} : { body: text }),
  })
  const responseText = await response.text()
  return {
    status: response.status,
    text: responseText,
    body: responseText === '' ? null : JSON.parse(responseText),
  }
}

/** Starts everything. Plugins are read from the subfolder `plugins`. */
export async function openConnectFixture(
  options: ConnectOptions = {},
  clusterOptions: StartClusterOptions = {},
) {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-connect-')))
  const connect = { allowedFolders: [folder], pluginFolder: path.join(folder, 'plugins'), ...options }
  const cluster = await startTestCluster({
    brokers: 1,
    schemaRegistry: true,
    profile: 'fast',
    connect,
    ...clusterOptions,
  })
  const client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  const call = (request: string, body?: unknown) => callConnect(cluster.connect ?? '', request, body)
  return {
    folder,
    cluster,
    client,
    call,
    /** Creates or replaces a connector, and fails the test if its config is refused. */
    put: async (name: string, config: Readonly<Record<string, string>>) => {
      const { status, text } = await call(`PUT /connectors/${name}/config`, config)
      expect(status, text).toBeLessThan(300)
    },
    /** Returns the status of the first task. */
    task: async (name: string) => (await call(`GET /connectors/${name}/status`)).body.tasks?.[0],
    produce: async (
      topic: string,
      records: readonly { key?: string | Buffer; value: string | Buffer | null }[],
    ) => {
      await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
      const toBytes = (data: string | Buffer | null = null) => (data === null ? null : Buffer.from(data))
      await client.producer().sendBatch(
        topic,
        records.map(({ key, value }) => ({ key: toBytes(key), value: toBytes(value) })),
      )
    },
    /** Returns the committed records of a topic, or none if it does not exist. */
    read: async (topic: string) => {
      const records: {
        key: string | null
        value: string | null
        headers: [string, string][]
        bytes: Buffer | null
      }[] = []
      const reader = client.compactedTopicReader({
        topic,
        isFollowing: false,
        onRecord: ({ key, value, headers }) =>
          records.push({
            key: key && String(key),
            value: value && String(value),
            headers: headers.map((header) => [header.key, String(header.value)]),
            bytes: value && Buffer.from(value),
          }),
      })
      await reader.catchUp()
      await reader.close()
      return records
    },
    close: async () => {
      await client.close()
      await cluster.stop()
      fs.rmSync(folder, { recursive: true, force: true })
    },
  }
}
