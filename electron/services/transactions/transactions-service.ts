/** The `transactions` service: lists and aborts open and hanging transactions. */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import { int64FromJson, int64ToJson } from '#broker/base/int64'
import { SECOND_MS } from '#broker/base/units'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { MAX_PRODUCER_PARTITIONS, type Producer } from '#contract/transactions'
import { asAppErrors, type ClusterAccess, type LoggedChange, makeChange } from '../cluster-access.ts'

/**
 * Coordinators abort expired transactions only periodically, so a transaction is overdue only this long after its
 * timeout.
 */
const OVERDUE_GRACE_MS = 15 * SECOND_MS

const OPEN_STATES: ReadonlySet<string> = new Set(['Ongoing', 'PrepareCommit', 'PrepareAbort'])

type TransactionListing = Awaited<ReturnType<KafkaClient['admin']['listTransactions']>>
type DescribedTransaction = TransactionListing['transactions'][number]

export function createTransactionsService(access: ClusterAccess, clock: Clock): AppServices['transactions'] {
  return {
    overview: ({ connectionId }, { signal }) =>
      asAppErrors('Reading the transactions', async () => {
        const client = access.client(connectionId)
        const { producers, unreadCount } = await readProducers(client, signal)
        const { transactions, failed } = await client.admin.listTransactions({ signal })
        const known = joinTransactions(producers, transactions)
        const suspects = failed.length > 0 ? [] : known.filter(isUnknownToCoordinators)
        const hanging = await findStillOpen(client, suspects, signal)
        const nowMs = clock.nowMs()
        return {
          transactions: transactions
            .map((each) => toTransaction(each, nowMs))
            .sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1)),
          producers: known.map((producer) => ({ ...producer, isHanging: hanging.has(keyOf(producer)) })),
          unreachable: failed.map(({ brokerId }) => brokerId),
          unreadCount,
        }
      }),
    abort: (input, { signal }) =>
      asAppErrors('Aborting the transaction', () =>
        makeChange(access, toAbortChange(input), async () => {
          const { topic, partition, producerId } = input
          const { admin } = access.client(input.connectionId)
          const [described] = await admin.describeProducers([{ topic, partition }], { signal })
          if (described?.error) throw described.error
          const producer = described?.producers.find((each) => each.producerId === int64FromJson(producerId))
          if (producer === undefined || producer.openSinceOffset < 0) {
            throw new AppError(
              'not-found',
              `Producer ${producerId} no longer has an open transaction in ${topic}-${partition}.`,
            )
          }
          await admin.abortTransaction({ topic, partition, ...producer }, { signal })
          return {}
        }),
      ),
  }
}

function toAbortChange(input: Parameters<AppServices['transactions']['abort']>[0]): LoggedChange<unknown> {
  return {
    ...input,
    action: 'abort a transaction',
    objectName: `${input.topic}-${input.partition}`,
    log: {
      action: 'Abort transaction',
      command: null, // kafka-transactions.sh needs the start offset of the transaction
      outcome: () => ({ after: `producer ${input.producerId}` }),
    },
  }
}

type ProducerState = Omit<Producer, 'transactionalId' | 'isHanging'>

async function readProducers(
  client: KafkaClient,
  signal: AbortSignal,
): Promise<{ readonly producers: readonly ProducerState[]; readonly unreadCount: number }> {
  const { topics } = await client.metadata({ fresh: true, signal })
  const sortedTopics = [...topics.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  const all = sortedTopics.flatMap(({ name, partitions }) =>
    partitions.filter(({ leaderId }) => leaderId >= 0).map(({ partition }) => ({ topic: name, partition })),
  )
  const described = await client.admin.describeProducers(all.slice(0, MAX_PRODUCER_PARTITIONS), { signal })
  const unread = described.filter(({ error }) => error !== null).length
  return {
    unreadCount: unread + Math.max(0, all.length - MAX_PRODUCER_PARTITIONS),
    producers: described.flatMap(({ topic, partition, producers }) =>
      producers.map(
        (producer): ProducerState => ({
          topic,
          partition,
          producerId: int64ToJson(producer.producerId),
          producerEpoch: producer.producerEpoch,
          coordinatorEpoch: producer.coordinatorEpoch,
          lastSequence: producer.lastSequence,
          lastWriteMs: producer.lastTimestampMs < 0 ? null : int64ToJson(producer.lastTimestampMs),
          openSinceOffset: producer.openSinceOffset < 0 ? null : producer.openSinceOffset,
        }),
      ),
    ),
  }
}

interface ProducerWithTransaction extends ProducerState {
  readonly transactionalId: string | null
  readonly isPartitionKnown: boolean
}

function joinTransactions(
  producers: readonly ProducerState[],
  transactions: readonly DescribedTransaction[],
): readonly ProducerWithTransaction[] {
  const byProducer = new Map(transactions.map((each) => [int64ToJson(each.producerId), each]))
  return producers.map((producer) => {
    const transaction = byProducer.get(producer.producerId)
    const isPartitionKnown =
      transaction?.partitions.some(
        ({ topic, partition }) => topic === producer.topic && partition === producer.partition,
      ) ?? false
    return { ...producer, transactionalId: transaction?.transactionalId ?? null, isPartitionKnown }
  })
}

function isUnknownToCoordinators({ openSinceOffset, isPartitionKnown }: ProducerWithTransaction): boolean {
  return openSinceOffset !== null && !isPartitionKnown
}

/**
 * Returns the suspects that are really hanging. A transaction can be missing from ListTransactions just because it
 * ended between the two requests, so this asks the partition leaders again whether it is still open.
 */
async function findStillOpen(
  client: KafkaClient,
  suspects: readonly ProducerWithTransaction[],
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  if (suspects.length === 0) return new Set()
  const current = await client.admin.describeProducers(
    suspects.map(({ topic, partition }) => ({ topic, partition })),
    { signal },
  )
  const openTransactionKeys = new Set(
    current.flatMap(({ topic, partition, producers }) =>
      producers.map(({ producerId, openSinceOffset }) =>
        keyOf({ topic, partition, producerId: int64ToJson(producerId), openSinceOffset }),
      ),
    ),
  )
  return new Set(suspects.map(keyOf).filter((key) => openTransactionKeys.has(key)))
}

function keyOf(
  producer: Pick<ProducerState, 'topic' | 'partition' | 'producerId' | 'openSinceOffset'>,
): string {
  return `${producer.topic}/${producer.partition}/${producer.producerId}/${producer.openSinceOffset}`
}

function toTransaction(described: DescribedTransaction, nowMs: number) {
  const { startedAtMs, timeoutMs, partitions } = described
  const isOpen = OPEN_STATES.has(described.state) // Kafka still returns the start time after a transaction has ended
  return {
    ...described,
    producerId: int64ToJson(described.producerId),
    partitions: [...partitions],
    startedAtMs: isOpen ? startedAtMs : null,
    isOverdue: isOpen && described.state === 'Ongoing' && nowMs - startedAtMs > timeoutMs + OVERDUE_GRACE_MS,
  }
}
