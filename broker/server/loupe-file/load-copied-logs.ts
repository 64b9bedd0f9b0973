/** Fills new partitions with the batches of a `.loupe` file, at their own offsets. No Kafka request can do that. */

import fs from 'node:fs/promises'
import { describeError } from '../../base/index.ts'
import { WRITTEN_DURING_LOAD } from '../../model/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CopiedLog, CopyTask } from '../cluster/control-messages.ts'
import type { Partition } from '../replication/partition.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import { adoptBatches, copyFileError, inflateBlock, readStoredBlock } from './copy-block.ts'

/** Returns the problems. `load-copy` fills the leaders, and their followers fetch the batches as usual. */
export async function runCopyTask(task: CopyTask, replicas: ReplicaManager): Promise<string[]> {
  const ownLogs = task.logs.flatMap((copy, index) => {
    const partition = replicas.find(task.topic, index)
    return partition === undefined ? [] : { copy, partition }
  })
  if (task.name !== 'load-copy')
    return ownLogs
      .filter(({ copy, partition }) => !(task.name === 'check-copy' ? isAsCopied : hasCopy)(partition, copy))
      .map(({ partition }) => `${task.topic}-${partition.partition} differs from the copy.`)
  for (const { copy, partition } of ownLogs.filter((each) => each.partition.isLeader))
    try {
      await load(partition, { copy, path: task.path, replicas })
    } catch (error) {
      if (!(error instanceof KafkaError || (error instanceof Error && 'syscall' in error))) throw error
      return [`${task.topic}-${partition.partition}: ${describeError(error)}`]
    }
  return []
}

function hasCopy({ log, isLeader }: Partition, { endOffset }: CopiedLog): boolean {
  return (isLeader ? log.highWatermark : log.logEndOffset) >= endOffset
}

function isAsCopied({ log }: Partition, { startOffset, endOffset }: CopiedLog): boolean {
  return (
    log.logStartOffset === startOffset &&
    log.logEndOffset === endOffset &&
    log.compaction.cleanedOffset <= startOffset
  )
}

async function load(
  partition: Partition,
  {
    copy,
    path,
    replicas,
  }: { readonly copy: CopiedLog; readonly path: string; readonly replicas: ReplicaManager },
): Promise<void> {
  const { log, leaderEpoch } = partition
  const { startOffset, endOffset } = copy
  let nextOffset = 0
  /** The broker serves requests between two steps. */
  const step = (change: () => void) => {
    if (log.isClosed) throw new KafkaError('KAFKA_STORAGE_ERROR', 'The topic was deleted during the load.')
    if (log.logEndOffset !== nextOffset) throw new KafkaError('OFFSET_OUT_OF_RANGE', WRITTEN_DURING_LOAD)
    partition.checkLeadership(leaderEpoch)
    partition.idleFollowers.endAllIdle()
    change()
    partition.update(partition.image) // moves the high watermark if there is no follower
    nextOffset = log.logEndOffset
    replicas.wake(partition)
  }
  step(() => {
    log.truncateFullyAndStartAt(startOffset)
    log.assignLeaderEpoch(leaderEpoch)
  })
  const file = await fs.open(path)
  try {
    for (const block of copy.blocks) {
      const batches = await inflateBlock(await readStoredBlock(file, block), block.sizeBytes)
      adoptBatches(batches, { nextOffset, endOffset, leaderEpoch })
      step(() => log.appendAsFollower(batches))
    }
  } finally {
    await file.close()
  }
  if (nextOffset !== endOffset)
    throw copyFileError(`Its batches end at ${nextOffset}, and not at ${endOffset}.`)
  if (!log.isFlushDueByMessageCount) return
  await log.flush()
  if (partition.handleFsyncResult(true)) replicas.wake(partition)
}
