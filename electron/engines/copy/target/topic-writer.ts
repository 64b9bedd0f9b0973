/** Writes records to a topic, in transactions if the cluster has them. */

import { setTimeout } from 'node:timers/promises'
import {
  type BatchRecord,
  BatchSendError,
  type KafkaClient,
  type Producer,
  RefusedRecordError,
  type SentBatch,
  type TransactionalProducer,
} from '#broker/client'
import { asSentence } from '#broker/data'
import type { CompressionName } from '#broker/protocol'
import { COPY_ID_PREFIX } from '#contract/kafka/copy'
import type { TopicConfigs } from '#contract/types/write-plan'
import { cannotResume } from '../cannot-resume.ts'
import type { Checkpoint } from '../checkpoint.ts'
import { Arrivals } from './arrivals.ts'
import type { TargetTail } from './target-tail.ts'
import { RefusalError, type Writer } from './writer.ts'

const BATCH_BYTES = 512 * 1024
const MAX_BUFFERED_BYTES = 128 * 1024 * 1024
/** Maximum number of `write` calls whose records are not acknowledged. It limits the memory. */
const MAX_OPEN_WRITES = 8
const DELIVERY_TIMEOUT_MS = 20_000
const CLOSE_TIMEOUT_MS = 2_000
const CLEAN_UP_TIMEOUT_MS = 10_000

interface TopicWriterOptions {
  readonly topic: string
  readonly configs: TopicConfigs
  readonly compression: CompressionName
  readonly client: KafkaClient
  readonly copyId: string
  readonly hasTransactions: boolean
  readonly committed: Checkpoint
  readonly pending: Checkpoint | null
  readonly arrivedIds: readonly string[] | undefined
  /** Null with transactions. */
  readonly tail: TargetTail | null
  readonly onSend: ((sent: Promise<SentBatch>) => void) | undefined
  readonly onProducerId: (producerId: number) => void
  readonly signal: AbortSignal
}

/** Fences the earlier runs of the copy, and finds out which of their transactions was the last to commit. */
export async function openTopicWriter(
  options: TopicWriterOptions,
): Promise<Omit<Writer<BatchRecord>, 'convert' | 'mappings'>> {
  const { client, topic, compression, tail, signal } = options
  const groupId = COPY_ID_PREFIX + options.copyId
  const producerOptions = {
    compression,
    batchBytes: Math.min(BATCH_BYTES, Number(options.configs['max.message.bytes'] ?? BATCH_BYTES) / 2),
    maxBufferedBytes: MAX_BUFFERED_BYTES,
    deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
    allowAutoTopicCreation: false,
    onProducerId: options.onProducerId,
  }
  const transaction = options.hasTransactions
    ? client.transactionalProducer({ ...producerOptions, transactionalId: groupId })
    : null
  const producer: Producer | TransactionalProducer = transaction ?? client.producer(producerOptions)
  const callOptions = { signal, timeoutMs: DELIVERY_TIMEOUT_MS }
  await transaction?.init(callOptions)
  const openWrites: Promise<unknown>[] = []
  const refusals = new Map<string, string>()
  const arrivals = transaction === null ? new Arrivals(options.arrivedIds, tail?.acknowledge) : null
  const awaitWrites = async (count: number) => {
    try {
      await Promise.all(openWrites.slice(0, count))
      void openWrites.splice(0, count)
    } catch (error) {
      // A refused record fails the whole transaction, so the cause can be in a later write.
      await Promise.allSettled(openWrites)
      throw refusals.size > 0 ? new RefusalError(refusals) : error
    }
  }
  let isInTransaction = false
  let isClosed = false
  return {
    start: await findLastCommit(options, groupId),
    async write(outputs, idOfOutput) {
      const write = { records: outputs, idOf: idOfOutput }
      const rest = arrivals?.omitArrived(write) ?? write
      const { records, idOf } = tail?.omitFound(rest) ?? rest
      if (records.length === 0) return
      if (!isInTransaction) await transaction?.begin(callOptions)
      isInTransaction = true
      const sent = producer.sendBatch(topic, records, { timeoutMs: DELIVERY_TIMEOUT_MS })
      options.onSend?.(sent)
      arrivals?.track({ records, idOf }, sent)
      // A later call awaits the promise, and reports any other error.
      sent.catch((error: unknown) => {
        for (const [index, cause] of error instanceof BatchSendError ? error.errorByIndex : [])
          if (cause instanceof RefusedRecordError)
            refusals.set(idOf(index), `The broker refused the record. ${asSentence(cause.message)}`)
      })
      if (openWrites.push(sent) > MAX_OPEN_WRITES) await awaitWrites(1)
    },
    async commit(checkpoint, savePending) {
      if (transaction !== null && isInTransaction) {
        // The marker counts only with the commit, so it need not wait for the records.
        const marker = { topic, partition: 0, offset: 0, metadata: String(checkpoint.sequence) }
        const results = await Promise.allSettled([
          awaitWrites(openWrites.length),
          transaction.sendOffsets([marker], { groupId, member: null }, callOptions),
        ])
        for (const result of results) if (result.status === 'rejected') throw result.reason
        savePending()
        await transaction.commit(callOptions)
        isInTransaction = false
        return { ...checkpoint, lastTransaction: checkpoint.sequence }
      }
      await awaitWrites(openWrites.length)
      isInTransaction = false
      await arrivals?.commit()
      tail?.commit()
      return checkpoint
    },
    listArrivedIds: () => arrivals?.list(),
    listUnknownOffsets: () => tail?.list(isClosed && arrivals?.isComplete === true),
    async finish() {
      if (transaction === null) return
      // Fencing waits until the last transaction has ended. The group expires by itself if it cannot be deleted.
      const cleanUpOptions = { timeoutMs: CLEAN_UP_TIMEOUT_MS }
      await client.admin
        .fenceProducers([groupId], cleanUpOptions)
        .then(() => client.admin.deleteGroups([groupId], cleanUpOptions))
        .catch(() => {})
    },
    // Closing aborts an open transaction, which would wait long for a broker that is down.
    close: () =>
      Promise.race([
        producer.close().then(async () => {
          await arrivals?.whenTracked
          isClosed = true
        }),
        setTimeout(CLOSE_TIMEOUT_MS, undefined, { ref: false }),
      ]),
  }
}

async function findLastCommit(
  { client, committed, pending, signal }: TopicWriterOptions,
  groupId: string,
): Promise<Checkpoint> {
  if (pending === null) return committed
  const [group] = await client.admin.listGroupOffsets([groupId], { requireStable: true, signal })
  const error = group?.error ?? group?.partitions[0]?.error ?? null
  if (error !== null && error.errorName !== 'GROUP_ID_NOT_FOUND') throw error
  const sequence = Number(group?.partitions[0]?.metadata || 0)
  if (sequence === pending.sequence) return { ...pending, lastTransaction: sequence }
  if (sequence === committed.lastTransaction) return committed
  const [least, most] = [committed, pending].map(({ progress }) => progress.counts.written)
  throw cannotResume(
    'not-found',
    `The group ${groupId} has expired or was deleted, so Loupe cannot tell whether ${least} or ${most} records were written.`,
  )
}
