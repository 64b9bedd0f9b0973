/** Tests that no acknowledged schema is lost if the schema registry is killed while it registers schemas. */
import { once } from 'node:events'
import { MessageChannel, type Worker } from 'node:worker_threads'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { launchThread } from '../system/threads/launch.ts'
import { CLUSTER_WORKERS } from '../system/threads/worker-entries.ts'
import { type RunningCluster, startCluster } from './start-cluster.ts'
import { startRegistry } from './start-services.ts'

let cluster: RunningCluster
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 })
})
afterAll(() => cluster.stop())

/** Starts a registry whose thread can be terminated without a clean stop. */
async function startKillableRegistry(): Promise<{ readonly worker: Worker; readonly url: string }> {
  const { port1, port2 } = new MessageChannel()
  const data = { bootstrapServers: cluster.bootstrap.split(','), credentials: null, port: 0 }
  const workerData = { data, port: port2 }
  const worker = launchThread(CLUSTER_WORKERS.schemaRegistry, {
    name: 'killed',
    workerData,
    transferList: [port2],
  })
  const [port] = await once(port1, 'message')
  port1.close()
  return { worker, url: `http://127.0.0.1:${port}` }
}

/** Returns the id of the new schema, or null if the registry does not respond. */
async function registerSchema(url: string, name: string): Promise<number | null> {
  try {
    const response = await fetch(`${url}/subjects/${name}/versions`, {
      method: 'POST',
      body: JSON.stringify({ schema: JSON.stringify({ type: 'record', name, fields: [] }) }),
    })
    const { id } = (await response.json()) as { readonly id?: number }
    return id ?? null
  } catch (error) {
    if (error instanceof TypeError && error.cause !== undefined) return null // fetch has lost its connection
    throw error
  }
}

const ROUND_COUNT = 3
const CLIENT_COUNT = 4
/**
 * For each round, the number of responses after which the registry is killed. Other requests are still in flight at
 * that time.
 */
const RESPONSES_BEFORE_KILL = [1, 7, 12] as const

describe('a registry that is killed while it registers schemas', () => {
  it('keeps every acknowledged schema id and assigns no id twice', async () => {
    const acknowledgedIds = new Map<string, number>()
    for (let round = 0; round < ROUND_COUNT; round += 1) {
      const { worker, url } = await startKillableRegistry()
      let responseCount = 0
      let isRunning = true
      const runClient = async (clientIndex: number) => {
        for (let index = 0; isRunning; index += 1) {
          const name = `r${round}_${clientIndex}_${index}`
          const id = await registerSchema(url, name)
          if (id === null) return
          acknowledgedIds.set(name, id)
          responseCount += 1
          if (responseCount !== RESPONSES_BEFORE_KILL[round]) continue
          isRunning = false
          await worker.terminate()
        }
      }
      await Promise.all(Array.from({ length: CLIENT_COUNT }, (_, clientIndex) => runClient(clientIndex)))
      expect(responseCount).toBeGreaterThanOrEqual(RESPONSES_BEFORE_KILL[round] ?? 0)
    }
    const registry = await startRegistry({ bootstrapServers: cluster.bootstrap.split(','), port: 0 })
    acknowledgedIds.set('last', (await registerSchema(registry.url, 'last')) ?? 0)
    const schemas = (await (await fetch(`${registry.url}/schemas`)).json()) as readonly {
      readonly subject: string
      readonly id: number
    }[]
    const storedIds = new Map(schemas.map(({ subject, id }) => [subject, id]))
    for (const [name, id] of acknowledgedIds) expect([name, storedIds.get(name)]).toEqual([name, id])
    // The ids have no gaps across restarts. This includes the ids of schemas whose registration response was lost.
    expect([...storedIds.values()].toSorted((a, b) => a - b)).toEqual(schemas.map((_, index) => index + 1))
    await registry.stop()
  })
})
