import { countOf, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import { DEAD_LETTER_TOPIC, STREAMS_TOPIC } from '../../../model/index.ts'
import { type Draft, isCured, type View } from './draft.ts'

const MIN_SINGLE_WRITES = 10
const MIN_SINGLE_REQUESTS = 20
const MIN_UNCLOSED_PRODUCERS = 30
const MAX_REQUESTS_OF_UNCLOSED_PRODUCER = 3
const MIN_SPREAD_KEYS = 3
const MAX_RETRY_WAIT_MS = 30 * SECOND_MS
/** A hand-over fences once. Instances that take the id from each other do it often, and quickly. */
const MIN_TAKEOVERS = 3
const MAX_TAKEOVER_INTERVAL_MS = 20 * SECOND_MS
const MIN_KEYS_TO_CURE = 20
const LONG_TRANSACTION_MS = 30 * SECOND_MS
/** A producer can notice this late that a timeout or Loupe has fenced it. */
const MAX_FENCE_DELAY_MS = 15 * MINUTE_MS

/** Finds what is wrong with the writes of an application. */
export function* findProducerProblems(view: View): Iterable<Draft> {
  const { tallies } = view.application
  for (const topic of new Set([...tallies.subjects('write'), ...tallies.subjects('dropped')]))
    yield* checkDelivery(view, topic)
  yield* checkConnections(view)
  yield* checkRefusals(view)
  // Some clients split a batch that is too large, and lose nothing.
  for (const source of tallies.list('tooLarge'))
    yield {
      kind: 'record-too-large',
      severity: source.detail === 'record' ? 'serious' : 'warning',
      label: 'Sends too much',
      source,
      predicate: `sent a ${source.detail} that is too large for ${source.subject}, so it was not written.`,
      evidence: `${countOf(source.count, 'refusal')}, of ${countOf(Math.round(source.amount / source.count), 'byte')} on average. The topic's max.message.bytes sets the limit.`,
    }
  yield* checkKeys(view)
  yield* checkTransactions(view)
}

function* checkDelivery({ application: { tallies } }: View, topic: string): Iterable<Draft> {
  const writesWith = (...modes: string[]) =>
    tallies.list('write', topic).filter(({ detail }) => modes.includes(detail))
  const safeWrites = writesWith('all', 'idempotent')
  const [dropped] = tallies.list('dropped', topic)
  const blindWrites = [...tallies.list('dropped', topic), ...writesWith('0')]
  const [blind] = blindWrites
  if (blind && (dropped || !blindWrites.every((each) => isCured(each, [...safeWrites, ...writesWith('1')]))))
    yield {
      kind: 'acks-0',
      severity: dropped ? 'serious' : 'warning',
      label: dropped ? 'Loses records' : 'Can lose records',
      source: blind,
      predicate: `writes to ${topic} with acks=0, so it never learns that a record was refused.`,
      evidence: `${countOf(blind.amount, 'record')} ${dropped ? `refused with ${dropped.detail}, and gone` : 'sent without an answer'}.`,
    }
  for (const source of writesWith('1'))
    if (!isCured(source, safeWrites))
      yield {
        kind: 'acks-1',
        severity: 'warning',
        label: 'Can lose records',
        source,
        predicate: `writes to ${topic} with acks=1, so a failing leader loses acknowledged records.`,
        evidence: `${countOf(source.amount, 'record')} acknowledged by the leader alone.`,
      }
  const plainWrites = writesWith('1', 'all').filter((each) => !isCured(each, writesWith('idempotent')))
  const [duplicates] = tallies.list('duplicate', topic)
  if (duplicates && duplicates.amount > 0)
    yield {
      kind: 'duplicates',
      severity: 'serious',
      label: 'Writes duplicates',
      source: { ...duplicates, count: duplicates.amount },
      predicate: `wrote ${countOf(duplicates.amount, 'record')} to ${topic} twice, because it retries without idempotence.`,
      evidence: `It sent equal keys and values again after it had missed the acknowledgement of ${countOf(tallies.total('unanswered', topic).count, 'batch', 'batches')}.`,
    }
  else
    for (const source of plainWrites.filter(({ detail }) => detail === 'all'))
      yield {
        kind: 'no-idempotence',
        severity: 'hint',
        label: 'Not idempotent',
        source,
        predicate: `writes to ${topic} without idempotence, so a retry can write a record twice.`,
        evidence: `${countOf(source.count, 'batch', 'batches')} without a producer id.`,
      }
}

function* checkConnections({ application: { tallies, instances } }: View): Iterable<Draft> {
  const requestCount = tallies.total('request', 'Produce').count
  for (const source of tallies.list('singleWrite'))
    if (source.count >= MIN_SINGLE_WRITES && source.count * 2 >= tallies.total('write', source.subject).count)
      yield {
        kind: 'producer-per-record',
        severity: 'warning',
        label: 'Connects for each record',
        source,
        predicate: `opens a producer or connection for each record of ${source.subject}, which is slow and loses their order.`,
        evidence: `${countOf(source.count, 'connection')} closed after one record.`,
      }
  for (const source of tallies.list('singleRequest'))
    if (source.count >= MIN_SINGLE_REQUESTS && source.count * 2 >= requestCount)
      yield {
        kind: 'producer-per-request',
        severity: 'warning',
        label: 'Connects for each request',
        source,
        predicate: `opens a producer for each write to ${source.subject}, which is slow, and leaves a producer id in the brokers each time if it is idempotent.`,
        evidence: `${countOf(source.count, 'connection')} closed after one Produce request.`,
      }
  const connectionCount = instances.reduce((sum, instance) => sum + instance.connectionCount, 0)
  for (const source of tallies.list('writer').filter(({ detail }) => detail === 'opened')) {
    const closedCount = tallies.total('writer', source.subject).count - source.count
    const count = Math.min(connectionCount, source.count - closedCount)
    if (count >= MIN_UNCLOSED_PRODUCERS && requestCount <= source.count * MAX_REQUESTS_OF_UNCLOSED_PRODUCER)
      yield {
        kind: 'unclosed-producers',
        severity: 'warning',
        label: 'Never closes its producers',
        source: { ...source, count },
        predicate: `opens producers for ${source.subject} and does not close them, until it runs out of memory or connections.`,
        evidence: `${count} connections are still open, after ${countOf(requestCount, 'Produce request')} in all.`,
      }
  }
}

/** It can have told its own caller about the failure, so this is no proof of harm. */
function* checkRefusals({ application, ledger, nowMs }: View): Iterable<Draft> {
  const { tallies, isConnected } = application
  for (const subject of tallies.subjects('refused')) {
    const { amount, lastAtMs } = tallies.total('refused', subject)
    const killedCount = ledger
      .listDisturbances(application)
      .reduce((sum, { killedWrites }) => sum + (killedWrites.get(subject) ?? 0), 0)
    const count = amount - tallies.total('resent', subject).amount - killedCount
    const hasMovedOn = tallies.total('write', subject).lastAtMs >= lastAtMs
    if (count > 0 && hasMovedOn && (!isConnected || nowMs - lastAtMs > MAX_RETRY_WAIT_MS))
      yield {
        kind: 'refused-not-resent',
        severity: 'warning',
        label: 'Drops refused writes',
        source: { subject, count, lastAtMs },
        predicate: `did not send ${countOf(count, 'refused record')} to ${subject} again, and went on with others.`,
        evidence: `The brokers refused ${countOf(amount, 'record')} with ${tallies
          .list('refused', subject)
          .map(({ detail }) => detail)
          .join(' and ')}.`,
      }
  }
}

function* checkKeys({ application, ledger }: View): Iterable<Draft> {
  // A changelog and a dead letter follow the partition of their input.
  for (const source of application.tallies.list('spreadKey'))
    if (
      source.count >= MIN_SPREAD_KEYS &&
      !STREAMS_TOPIC.test(source.subject) &&
      !DEAD_LETTER_TOPIC.test(source.subject)
    )
      yield {
        kind: 'spread-keys',
        severity: 'warning',
        label: 'Spreads keys',
        source,
        predicate: `sends one key to several partitions of ${source.subject}, so its records can be read out of order.`,
        evidence: `Seen ${countOf(source.count, 'time')} in a sample of the keys.`,
      }
  for (const source of application.tallies.list('splitKey')) {
    const topic = source.subject
    const otherPart = ledger.applications.parts.get(source.detail)
    const otherName =
      otherPart?.application === application ? source.detail : (otherPart?.application?.name ?? source.detail)
    const own = application.hashing.get(topic)
    const other = otherPart?.record.hashing.get(topic)
    const isCuredNow =
      Math.min(own?.keyCount ?? 0, other?.keyCount ?? 0) >= MIN_KEYS_TO_CURE &&
      own?.hashes.some((hash) => other?.hashes.includes(hash))
    const proof = application.tallies.list('splitHashes', topic).at(-1)?.detail
    if (isCuredNow && proof === undefined) continue
    yield {
      kind: 'split-keys',
      severity: proof === undefined ? 'warning' : 'serious',
      label: 'Splits keys',
      source,
      predicate: `sends a key to another partition of ${topic} than ${otherName} does, so its records can be read out of order.`,
      evidence: `Seen ${countOf(source.count, 'time')} in a sample of the keys.${proof === undefined ? '' : ` ${proof}`}`,
    }
  }
}

function* checkTransactions({ application, ledger, nowMs }: View): Iterable<Draft> {
  const { tallies } = application
  const kind = 'open-transaction'
  const label = 'Leaves a transaction open'
  for (const source of tallies.list('timedOut'))
    yield {
      kind,
      label,
      source,
      evidence: `The coordinator aborted ${countOf(source.count, 'transaction')}.`,
      ...(source.detail === 'alive'
        ? {
            severity: 'serious',
            predicate: `left a transaction of ${source.subject} open until it timed out, which held back all read_committed consumers.`,
          }
        : {
            severity: 'hint',
            predicate: `${source.detail === 'gone' ? 'went away' : 'was hit by a fault rule'} in a transaction of ${source.subject}${source.detail === 'gone' ? ', as in a crash' : ''}. That held back read_committed consumers until it timed out.`,
            fixes: [],
          }),
    }
  for (const { transactionalId: subject, startedAtMs } of ledger.openTransactions) {
    const isLeftOpen = nowMs - startedAtMs >= LONG_TRANSACTION_MS || !application.isConnected
    if (
      isLeftOpen &&
      tallies.list('transaction', subject).length > 0 &&
      ledger.ownerOf(subject)?.application === application
    )
      yield {
        kind,
        label,
        severity: 'warning',
        source: { subject, count: 1, lastAtMs: nowMs },
        predicate: `has left a transaction of ${subject} open, which holds back all read_committed consumers.`,
        evidence: `It is ${Math.round((nowMs - startedAtMs) / SECOND_MS)} s old${application.isConnected ? '' : ', and its producer has gone'}.`,
        // Kafka Streams ends its transactions itself.
        ...(application.framework === 'Kafka Streams' && {
          fixes: [],
        }),
      }
  }
  for (const source of tallies.list('fenced')) {
    const all = ledger.applications.all
    const startCount = all.reduce(
      (sum, each) => sum + (each.isOwn ? 0 : each.tallies.total('transaction', source.subject).amount),
      0,
    )
    const hasOtherCause = all.some(
      (each) =>
        each.tallies.total(each.isOwn ? 'transaction' : 'timedOut', source.subject).lastAtMs >
        source.lastAtMs - MAX_FENCE_DELAY_MS,
    )
    const takeoverCount = Math.min(startCount - 1, source.count)
    const isFight =
      takeoverCount >= MIN_TAKEOVERS &&
      source.lastAtMs - source.firstAtMs < takeoverCount * MAX_TAKEOVER_INTERVAL_MS
    if (takeoverCount > 0 && !hasOtherCause)
      yield {
        kind: 'shared-transactional-id',
        source,
        ...(isFight
          ? {
              severity: 'serious',
              label: 'Shares a transactional id',
              predicate: `is fenced again and again, because another instance also uses the transactional id ${source.subject}.`,
            }
          : {
              severity: 'hint',
              label: 'Was fenced',
              predicate: `was fenced by a newer instance with the transactional id ${source.subject}. In a hand-over, that is intended. If both should run, each needs its own id.`,
              fixes: [],
            }),
        evidence: `${startCount} producers started with this id, and the brokers refused ${countOf(source.count, 'request')} of an older one.`,
      }
  }
}
