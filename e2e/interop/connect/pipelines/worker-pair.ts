/** Loupe's Connect and a Java worker with Debezium, on one cluster. Both stay up for many connectors. */
import { z } from 'zod'
import type { Config } from '../../../../broker/ecosystem/connect/settings.ts'
import {
  callConnect,
  openConnectFixture,
} from '../../../../broker/ecosystem/connect/testing/connect-fixture.ts'
import type { CommandRunner } from '../../commands.ts'
import { startJavaWorker } from '../connect-workers.ts'
import type { Output } from './compare-records.ts'

export const SIDES = ['loupe', 'java'] as const
export type Side = (typeof SIDES)[number]

export type WorkerPair = Awaited<ReturnType<typeof openWorkerPair>>

const Tasks = z.array(z.object({ connector: z.string(), warnings: z.array(z.string()) }))

/** `commands` stops the Java worker. */
export async function openWorkerPair(commands: CommandRunner) {
  const fixture = await openConnectFixture()
  const { cluster, folder } = fixture
  const topics = ['config', 'offset', 'status'].map((kind) => [`${kind}.storage.topic`, `java-${kind}`])
  const java = await startJavaWorker(
    { bootstrap: cluster.bootstrap, brokerCount: 1, folder, commands },
    {
      'group.id': 'java',
      ...Object.fromEntries(topics),
      'offset.storage.partitions': 1,
      'status.storage.partitions': 1,
      'offset.flush.interval.ms': 300,
      'scheduled.rebalance.max.delay.ms': 0,
    },
  )
  const urls = { loupe: cluster.connect ?? '', java: java.url }
  /** Repeats a request that meets a rebalance. */
  const call = async (side: Side, request: string, body?: unknown) => {
    let reply = { status: 0, text: '', body: null } as Awaited<ReturnType<typeof callConnect>> // the loop replaces it
    await java.waitUntil(async () => {
      reply = await callConnect(urls[side], request, body)
      return reply.status !== 409 && !(reply.status === 500 && /rebalance/.test(reply.text))
    })
    return reply
  }
  return {
    ...fixture,
    call,
    waitUntilHealthy: java.waitUntilHealthy,
    /**
     * Returns why the worker refuses the config, or null. Waits until Java has started the task, because the rebalance of the
     * next connector could otherwise start that task twice, which repeats its records.
     */
    create: async (side: Side, name: string, config: Config): Promise<string | null> => {
      const { status, text } = await call(side, `PUT /connectors/${name}/config`, config)
      if (status >= 300) return text
      if (side === 'java')
        await java.waitUntil(async () =>
          /"FAILED"|"tasks":\[\{/.test((await call(side, `GET /connectors/${name}/status`)).text),
        )
      return null
    },
    /** Returns the trace of a failed connector or task, or null. */
    readFailure: async (side: Side, name: string): Promise<string | null> => {
      const { text } = await call(side, `GET /connectors/${name}/status`)
      return (side === 'loupe' ? /"(FAILED|RESTARTING)"/ : /"FAILED"/).test(text)
        ? text.slice(Math.max(0, text.lastIndexOf('Caused by'))).slice(0, 400)
        : null
    },
    readWarnings: async (name: string): Promise<string[]> =>
      Tasks.parse((await call('loupe', 'GET /loupe/tasks')).body).flatMap(({ connector, warnings }) =>
        connector === name ? warnings : [],
      ),
    /** Reads the topics that start with `prefix`, and names them without it. */
    readOutput: async (prefix: string): Promise<Output> => {
      const names = [...(await fixture.client.metadata({ fresh: true })).topics.keys()].filter((name) =>
        name.startsWith(prefix),
      )
      return new Map(
        await Promise.all(
          names.sort().map(async (name) => [name.slice(prefix.length), await fixture.read(name)] as const),
        ),
      )
    },
  }
}
