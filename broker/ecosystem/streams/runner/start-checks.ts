/** What a runner does once, before its first session. */

import { describeError } from '../../../base/index.ts'
import type { Deserializer, SerdeUse, Serializer } from '../serdes/serde.ts'
import { StreamsError } from '../streams-error.ts'
import type { TopicRef } from '../task/task-context.ts'
import type { TopologyLayout } from '../topology.ts'
import type { RunOptions } from './run-options.ts'
import type { RunContext } from './runner-types.ts'
import { changelogOf, listOffsets, type TopicPlan } from './topic-plan.ts'

/** It starts with no dot, because it also names a folder. */
const VALID_APPLICATION_ID = /^[\w-][\w.-]{0,199}$/
/** Half of the transaction timeout. */
const MAX_TRANSACTION_INTERVAL_MS = 5_000

/** @throws StreamsError `invalid-option`. */
export function checkOptions(options: RunOptions): void {
  const { applicationId, guarantee = 'exactly-once', startAt = 'earliest', commitIntervalMs = 1 } = options
  const require = (isValid: boolean, message: string) => {
    if (!isValid) throw new StreamsError('invalid-option', message)
  }
  require(typeof applicationId === 'string' &&
    VALID_APPLICATION_ID.test(
      applicationId,
    ), 'applicationId must consist of 1 to 200 letters, digits, ".", "_" and "-"')
  require(['exactly-once', 'at-least-once'].includes(
    guarantee,
  ), 'guarantee must be "exactly-once" or "at-least-once"')
  require(['earliest', 'latest'].includes(startAt), 'startAt must be "earliest" or "latest"')
  for (const name of ['commitIntervalMs', 'maxStateBytes', 'replicationFactor', 'sessionTimeoutMs'] as const)
    require((options[name] ?? 1) >= 1, `${name} must be at least 1`)
  for (const name of ['maxIdleMs', 'maxOrderWaitMs'] as const)
    require(Number.isFinite(options[name] ?? 0) && (options[name] ?? 0) >= 0, `${name} must be at least 0`)
  require(guarantee === 'at-least-once' ||
    options.transient !== undefined ||
    commitIntervalMs <=
      MAX_TRANSACTION_INTERVAL_MS, `With exactly-once, commitIntervalMs must be at most ${MAX_TRANSACTION_INTERVAL_MS}, or transactions would time out`)
}

/** Calls `open` of each serde, for each topic that it is used with. */
export async function openSerdes(layout: TopologyLayout, nameOf: (topic: TopicRef) => string): Promise<void> {
  const open = async (serde: Deserializer<unknown> | Serializer<unknown>, use: SerdeUse) => {
    try {
      await serde.open?.(use)
    } catch (error) {
      throw new StreamsError(
        'invalid-option',
        `The ${use.isKey ? 'key' : 'value'} serde for ${use.topic} failed to open: ${describeError(error)}`,
        { cause: error },
      )
    }
  }
  for (const { source, sink, stores } of layout.nodes) {
    const uses = [
      ...(source?.topics.map((topic) => ({ ...source, topic, isWritten: false })) ?? []),
      ...(sink === null ? [] : [{ ...sink, isWritten: true }]),
      ...stores.map((store) => ({ ...store, topic: changelogOf(store), isWritten: true })),
    ]
    for (const { key, value, topic, isWritten } of uses) {
      await open(key, { topic: nameOf(topic), isKey: true, isWritten })
      await open(value, { topic: nameOf(topic), isKey: false, isWritten })
    }
  }
}

/** Returns the end offsets of the source topics, by topic and partition. */
export async function findSourceOffsets(
  run: RunContext,
  plan: TopicPlan,
  which: 'all' | 'latest-only',
): Promise<Map<string, readonly number[]>> {
  const offsets = new Map<string, readonly number[]>()
  for (const { source } of run.layout.subtopologies.flatMap(({ nodes }) => nodes)) {
    if (source === null || (which === 'latest-only' && (source.startAt ?? run.options.startAt) !== 'latest'))
      continue
    for (const topic of source.topics)
      if (!topic.isInternal)
        offsets.set(topic.name, await listOffsets(run, plan.partitionsOf(topic), 'stable-end'))
  }
  return offsets
}
