/** A fixture for tests and benchmarks of copies. It starts the app's services and connects them to real clusters. */

import { silentLogger } from '#broker/base/logger'
import { KafkaClient, pollRanges } from '#broker/client'
import type { KafkaRecord } from '#broker/protocol/record'
import { systemRuntime } from '#broker/system'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { GuardMode } from '#contract/app/connections'
import { listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { type Copy, CopySpec, type CopySpecInput, type TopicSource } from '#contract/kafka/copy'
import { ConnectionId } from '#contract/values'
import { createHeadlessPlatform } from '../platform/headless/headless-platform.ts'
import { createApp } from '../wiring/create-app.ts'
import { PLAINTEXT_SETTINGS } from './connections-fixture.ts'

export const CALL_CONTEXT = { signal: new AbortController().signal }

export type CopyFixture = Awaited<ReturnType<typeof openCopyFixture>>

/** Opening the same data directory again acts like a restart of the app. */
export async function openCopyFixture(dataDirectory: string) {
  const platform = createHeadlessPlatform({ dataDirectory, notice: null })
  const app = await createApp({ platform, logger: silentLogger, isDemoAllowed: false, printNotice: () => {} })
  const { services } = app
  await services.settings.update({ startsLocalCluster: false }, CALL_CONTEXT)
  const waitFor = async (id: string, isReached: (copy: Copy) => boolean): Promise<Copy> => {
    for await (const copies of services.copy.watch({}, CALL_CONTEXT)) {
      const copy = copies.find((candidate) => candidate.id === id)
      if (copy !== undefined && isReached(copy)) return copy
    }
    throw new AppError('cancelled', 'The list of copies has ended.')
  }
  const waitForEnd = (id: string) =>
    waitFor(id, ({ state }) => ['done', 'failed', 'cancelled'].includes(state))
  const start = async (input: CopySpecInput, confirmation?: string): Promise<string> => {
    const { target, ...spec } = CopySpec.parse(input)
    const started =
      target.type === 'file'
        ? services.copy.export({ ...spec, target }, CALL_CONTEXT)
        : services.copy.start(
            { ...spec, target, connectionId: target.connectionId, confirmation },
            CALL_CONTEXT,
          )
    return (await started).id
  }
  return {
    app,
    services,
    start,
    waitFor,
    waitForEnd,
    plan: async (input: CopySpecInput) => {
      const plan = await services.copy.plan(CopySpec.parse(input), CALL_CONTEXT)
      return { ...plan, warnings: listMessages(plan.caveats) }
    },
    /** Runs a copy to its end. */
    run: async (input: CopySpecInput) => {
      const id = await start(input)
      const { state, message, progress } = await waitForEnd(id)
      return {
        id,
        state,
        message,
        ...progress,
        skipped: (await services.copy.get({ id }, CALL_CONTEXT)).skipped,
      }
    },
    connect: async (
      name: string,
      cluster: { readonly bootstrap: string; readonly schemaRegistry?: string | undefined },
      guard: GuardMode = 'open',
    ) => {
      const settings = {
        ...PLAINTEXT_SETTINGS,
        bootstrapServers: cluster.bootstrap,
        schemaRegistry: cluster.schemaRegistry ?? null,
      }
      const profile = { ...settings, name, guard, color: 1, environment: 'development' } as const
      return ConnectionId.parse((await services.connections.save(profile, CALL_CONTEXT)).id)
    },
  }
}

export function wholeTopic(connectionId: ConnectionId, topic: string): TopicSource {
  return {
    type: 'topic',
    connectionId,
    topic,
    from: { type: 'earliest' },
    to: { type: 'latest' },
    partitions: [],
    isolation: 'readCommitted',
  }
}

export function createTestClient(bootstrap: string): KafkaClient {
  return new KafkaClient({ bootstrapServers: bootstrap.split(','), clientId: 'test', runtime: systemRuntime })
}

/** Returns the committed records of each partition, without their offsets. Waits for open transactions. */
export async function readPartitions(client: KafkaClient, topic: string) {
  const { partitions = [] } =
    (await client.metadata({ topics: [topic], fresh: true })).topics.get(topic) ?? {}
  const ends = await client.admin.listOffsets(
    partitions.map(({ partition }) => ({ topic, partition, timestampMs: -1 })),
    { isolation: 'readUncommitted' },
  )
  const records = partitions.map((): Omit<KafkaRecord, 'offset'>[] => [])
  const polls = pollRanges(
    client,
    ends.map(({ partition, offset }) => ({ topic, partition, from: 0, to: offset })),
    {
      runtime: systemRuntime,
      isolation: 'readCommitted',
      outOfRange: 'continue',
      maxWaitMs: 50,
      maxFailureMs: WAIT_TIMEOUT_MS,
      onFailure: (_, { error, isPermanent }) => (isPermanent ? error : 'retry'),
    },
  )
  for await (const readers of polls)
    for (const reader of readers)
      reader.read((view) => {
        records[reader.partition]?.push({
          key: view.key(),
          value: view.value(),
          headers: view.headers(),
          timestampMs: view.timestampMs,
        })
        return true
      })
  return records
}
