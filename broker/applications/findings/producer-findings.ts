import { MINUTE_MS, SECOND_MS } from '../../base/units.ts'
import { countOf } from '../model/describe-fault.ts'
import { type Draft, isCured, type View } from './draft.ts'

const MIN_SINGLE_WRITES = 10
/** Fewer keys can fit a hash function by chance. */
const MIN_HASHED_KEYS = 5
const MIN_KEYS_TO_CURE = 20
const LONG_TRANSACTION_MS = 30 * SECOND_MS
/** A producer can notice this late that a timeout or Loupe has fenced it. */
const MAX_FENCE_DELAY_MS = 15 * MINUTE_MS

/** Finds what is wrong with the writes of an application. */
export function* findProducerProblems(view: View): Iterable<Draft> {
  const { tallies } = view.application
  for (const topic of new Set([...tallies.subjects('write'), ...tallies.subjects('dropped')]))
    yield* checkDelivery(view, topic)
  for (const source of tallies.list('singleWrite')) {
    const { count: batchCount } = tallies.total('write', source.subject)
    if (source.count >= MIN_SINGLE_WRITES && source.count * 2 >= batchCount)
      yield {
        kind: 'producer-per-record',
        severity: 'warning',
        label: 'Connects for each record',
        source,
        predicate: `opens a producer or connection for each record of ${source.subject}, which is slow and loses their order.`,
        evidence: `${countOf(source.count, 'connection')} closed after one record.`,
      }
  }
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
  if (blind && !blindWrites.every((each) => isCured(each, [...safeWrites, ...writesWith('1')])))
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
  if (duplicates && plainWrites.length > 0)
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

function* checkKeys({ application, ledger }: View): Iterable<Draft> {
  for (const source of application.tallies.list('splitKey')) {
    const { subject: topic, detail: otherName } = source
    const own = application.hashing.get(topic)
    const other = ledger.applications.get(otherName)?.hashing.get(topic)
    const keyCount = Math.min(own?.keyCount ?? 0, other?.keyCount ?? 0)
    const hashesAlike = own?.hashes.some((hash) => other?.hashes.includes(hash))
    if (hashesAlike && keyCount >= MIN_KEYS_TO_CURE) continue
    const isProven = !hashesAlike && keyCount >= MIN_HASHED_KEYS
    yield {
      kind: 'split-keys',
      severity: isProven ? 'serious' : 'warning',
      label: 'Splits keys',
      source,
      predicate: `sends a key to another partition of ${topic} than ${otherName} does, so its records can be read out of order.`,
      evidence: `Seen ${countOf(source.count, 'time')} in a sample of the keys.${isProven ? ` It hashes with ${own?.hashes[0]}, and ${otherName} with ${other?.hashes[0]}.` : ''}`,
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
      severity: 'serious',
      source,
      predicate: `left a transaction of ${source.subject} open until it timed out, which held back all read_committed consumers.`,
      evidence: `The coordinator aborted ${countOf(source.count, 'transaction')}.`,
    }
  for (const { transactionalId: subject, startedAtMs } of ledger.openTransactions) {
    const isLeftOpen = nowMs - startedAtMs >= LONG_TRANSACTION_MS || !application.isConnected
    if (
      isLeftOpen &&
      tallies.list('transaction', subject).length > 0 &&
      ledger.ownerOf(subject) === application
    )
      yield {
        kind,
        label,
        severity: 'warning',
        source: { subject, count: 1, lastAtMs: nowMs },
        predicate: `has left a transaction of ${subject} open, which holds back all read_committed consumers.`,
        evidence: `It is ${Math.round((nowMs - startedAtMs) / SECOND_MS)} s old${application.isConnected ? '' : ', and its producer has gone'}.`,
      }
  }
  for (const source of tallies.list('fenced')) {
    const all = [...ledger.applications.values()]
    const startCount = all.reduce(
      (sum, each) => sum + (each.isOwn ? 0 : each.tallies.total('transaction', source.subject).amount),
      0,
    )
    const hasOtherCause = all.some(
      (each) =>
        each.tallies.total(each.isOwn ? 'transaction' : 'timedOut', source.subject).lastAtMs >
        source.lastAtMs - MAX_FENCE_DELAY_MS,
    )
    if (startCount >= 2 && !hasOtherCause)
      yield {
        kind: 'shared-transactional-id',
        severity: 'serious',
        label: 'Shares a transactional id',
        source,
        predicate: `was fenced, because another instance also uses the transactional id ${source.subject}.`,
        evidence: `${startCount} producers started with this id, and the brokers refused ${countOf(source.count, 'request')} of an older one.`,
      }
  }
}
