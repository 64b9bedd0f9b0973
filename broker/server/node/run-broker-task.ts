/** What a broker does for tests, beside the Kafka protocol. */

import { assert, type Clock, delay } from '../../base/index.ts'
import { isOwnClient } from '../../model/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { BrokerTask, TaskResult } from '../cluster/control-messages.ts'
import type { LogManager } from '../log/directories/log-manager.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { runCopyTask } from '../loupe-file/load-copied-logs.ts'
import type { NodeParts } from './node-options.ts'

const CLEANER_CHECK_INTERVAL_MS = 5

/** Runs the task on all replicas of the broker. Only leaders report a problem, because a follower can be behind. */
export async function runBrokerTask(
  task: Exclude<BrokerTask, { readonly name: 'list-applications' }>,
  { replicas, logs, controller, formerTopics, assignments, lookups, share }: NodeParts,
  clock: Clock,
): Promise<TaskResult> {
  if (task.name === 'keep-topic-ids') {
    if (controller?.isActive) for (const topic of task.topics) formerTopics?.set(topic.name, topic)
    else formerTopics?.clear()
    return { problems: [], readers: [] }
  }
  assert(replicas !== undefined, 'the node is a broker')
  if (task.name === 'apply-metadata') {
    for (const name of task.resetTopics ?? []) lookups?.resetTopics.set(name, true)
    await replicas.whenUpToDate()
    return { problems: [], readers: [] }
  }
  if ('logs' in task) return { problems: await runCopyTask(task, replicas), readers: [] }
  const partitions = [...replicas.partitions()]
  if (task.name === 'find-unreplicated')
    return {
      problems: partitions
        .filter(
          ({ topic, isLeader, log }) =>
            task.topics.includes(topic) && isLeader && log.highWatermark < log.logEndOffset,
        )
        .map(({ topic, partition }) => `${topic}-${partition} has records that are not replicated yet.`),
      readers: [],
    }
  if (task.name === 'list-readers')
    return {
      problems: [],
      members: assignments?.list(task.groupId),
      lookups: task.groupId === undefined ? undefined : lookups?.list(),
      sharePartitions: task.groupId === undefined ? undefined : share?.partitions.listStarted(task.groupId),
      readers: partitions.flatMap(({ topic, partition, readers }) =>
        (readers?.list() ?? []).map(({ softwareName, lastCorrelationId: _id, ...reader }) => ({
          ...reader,
          topic,
          partition,
          isOwn: isOwnClient(reader.clientId, softwareName),
        })),
      ),
    }
  const problems: string[] = []
  for (const { topic, partition, log, isLeader } of partitions.filter((each) => each.topic === task.topic)) {
    while (log.compaction.isRunning) await delay(clock, CLEANER_CHECK_INTERVAL_MS)
    const manager = logs?.directoryOf(log)?.manager
    let problem: string | null = 'Its log is offline.'
    try {
      if (manager !== undefined)
        problem = task.name === 'compact' ? await compact(log, manager) : applyRetention(log, clock)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      problem = error.message
    }
    if (problem !== null && isLeader) problems.push(`${topic}-${partition}: ${problem}`)
  }
  return { problems, readers: [] }
}

async function compact(log: PartitionLog, { cleaner }: LogManager): Promise<string | null> {
  if (!log.config.cleanupPolicy.isCompact) return 'Its cleanup.policy does not contain compact.'
  const endOffset = log.logEndOffset
  log.roll()
  await cleaner.clean(log)
  const cleanedOffset = Math.max(log.compaction.cleanedOffset, log.logStartOffset)
  return cleanedOffset >= endOffset
    ? null
    : `The records from offset ${cleanedOffset} were not compacted. Check min.compaction.lag.ms and open transactions.`
}

function applyRetention(log: PartitionLog, clock: Clock): string | null {
  if (!log.config.cleanupPolicy.isDelete) return 'Its cleanup.policy does not contain delete.'
  if (log.config.keepsRecords) return 'Retention does not delete records from the topics of an exact copy.'
  log.roll()
  log.applyRetention(clock.nowMs(), { isRequested: true })
  return null
}
