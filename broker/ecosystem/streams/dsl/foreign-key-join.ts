/**
 * Joins two tables on a key in the left value (KIP-213). Each left row subscribes to its foreign key through one
 * repartition topic. The right table's task answers through a second topic, and again whenever its row changes. An answer
 * carries a hash of the left value, which tells the left task what row it belongs to.
 */
import { createHash } from 'node:crypto'
import { unreachable } from '../../../base/index.ts'
import { storeRecord } from '../operators/table-writer.ts'
import { UnansweredRows } from '../operators/unanswered-rows.ts'
import type { Serde } from '../serdes/serde.ts'
import { serdes } from '../serdes/serdes.ts'
import { tupleSerde } from '../serdes/tuple-serde.ts'
import { fromLatin1, type StoreSpec, toId } from '../state/state-store.ts'
import type { Receiver, Step } from '../task/step.ts'
import type { TaskContext } from '../task/task-context.ts'
import type { Joiner } from './dsl-types.ts'
import { internalSerde } from './graph.ts'
import type { ForeignKeyJoinOptions } from './options.ts'
import { refusePromise } from './synchronous.ts'
import { type Lookup, planSourceTable, type TablePlan } from './table-plan.ts'

const HASH_BYTES = 16

/** Whether the subscription stays, and whether it is answered if the right table has no row. */
const REQUEST = { subscribe: 0, subscribeAndAnswer: 1, unsubscribe: 2, unsubscribeAndAnswer: 3 } as const
type Subscription = readonly [request: number, leftKey: unknown, hash: string | null, partition: number]
type Answer = readonly [rightValue: unknown, hash: string | null, partition: number]

interface ForeignKeyJoin {
  readonly left: TablePlan
  readonly right: TablePlan
  readonly isLeftJoin: boolean
  readonly joiner: Joiner<unknown, unknown, unknown, unknown>
  readonly options: ForeignKeyJoinOptions<unknown, unknown, unknown, unknown>
}

/** Adds the steps of the join. */
export function planForeignKeyJoin(join: ForeignKeyJoin): TablePlan {
  const { left, right, options } = join
  const { graph } = left
  const label = graph.label('foreign-key-join', options)
  left.sendOldValues(true)
  right.sendOldValues(true)
  const createLeftLookup = left.prepareLookup()
  const createRightLookup = right.prepareLookup()
  const leftValue = internalSerde(null, left.value)

  const unansweredStore = graph.store({
    name: `${label.name}-unanswered`,
    kind: 'buffer',
    key: left.key,
    value: tupleSerde([null, leftValue]),
  })
  const subscribers = new WeakMap<TaskContext, { readonly step: Step; readonly rows: UnansweredRows }>()
  const subscribeLabel = graph.sublabel(label, 'subscribe')
  const subscriber = graph.add(subscribeLabel, {
    inputs: [left.node],
    create(step) {
      const rows = new UnansweredRows(step.store(unansweredStore))
      subscribers.set(step.context, { step, rows })
      const send = subscribe(step, join, leftValue)
      return (key, value, timestampMs, oldValue) => {
        const { outCount } = step.counts
        send(key, value, timestampMs, oldValue)
        if (step.counts.outCount === outCount || step.context.host.followsJava) return
        rows.add(toId(left.key, key) ?? '', [hashOf(leftValue, oldValue), oldValue], timestampMs)
      }
    },
  })
  const subscriptions = graph.addRepartition(subscribeLabel, [subscriber], {
    suffix: 'topic',
    key: right.key,
    value: tupleSerde([null, left.key, null, null]),
  })
  const answerLabel = graph.sublabel(label, 'answer')
  const store = graph.store({
    name: `${label.name}-subscriptions`,
    key: serdes.bytes,
    value: serdes.structured(),
  })
  const answerer = graph.add(answerLabel, {
    inputs: [subscriptions, right.node],
    stores: [store],
    isJoin: true,
    create: (step) => answer(step, join, { spec: store, lookUp: createRightLookup(step) }),
  })
  const answers = graph.addRepartition(answerLabel, [answerer], {
    suffix: 'topic',
    key: left.key,
    value: tupleSerde([internalSerde(null, right.value), null, null]),
    // Only `answer` writes to this topic.
    partition: (_key, value, partitionCount) => (value as Answer)[2] % partitionCount,
  })
  const input = graph.add(label, {
    inputs: [answers],
    reads: [left.node],
    stores: [unansweredStore],
    isJoin: true,
    create(step) {
      step.readsEmittedRows = true
      const lookUp = createLeftLookup(step)
      const { step: sender, rows } = subscribers.get(step.context) ?? unreachable('the task subscribes')
      return (key, value, timestampMs) => {
        // Only `answer` writes to the topic.
        const [rightValue, hash] = value as Answer
        const { value: current = null, timestampMs: currentMs = -1 } = lookUp(key) ?? {}
        const currentHash = hashOf(leftValue, current)
        step.at(timestampMs)
        const id = toId(left.key, key) ?? ''
        // All deletions have the same hash, so their times tell them apart.
        const isCurrent = hash === currentHash && (hash !== null || timestampMs >= rows.replacedAtMs(id))
        const older = isCurrent ? undefined : rows.take(id, hash, timestampMs)
        if (older === undefined && !isCurrent) {
          if (rows.hasOverflowed) step.counts.lostVersionCount += 1
          // An inner join may get no answer for the newer value, so it must not lose a deletion: it asks again.
          if (rightValue === null && !join.isLeftJoin) {
            const foreignKey = current === null ? null : options.foreignKey(current, key)
            if (toId(right.key, foreignKey) === null) {
              // The answer to the last update deletes the result, at the right time.
              if (timestampMs < rows.replacedAtMs(id))
                return step.drop({ type: 'no-match' }, { key, value: null, timestampMs })
              rows.clear(id)
              return step.forward(key, null, timestampMs, null)
            }
            const request: Subscription = [
              REQUEST.subscribeAndAnswer,
              key,
              currentHash,
              step.context.host.partition,
            ]
            // The watermark of this lane says nothing about the subscriptions.
            step.context.watermarkMs = -1
            // An answer with an older time would hide the versions of the result since then.
            sender.forward(foreignKey, request, Math.max(timestampMs, currentMs, step.context.orderMs), null)
          }
          return step.drop({ type: 'no-match' }, { key, value: rightValue, timestampMs })
        }
        if (older === undefined) rows.clear(id)
        const row = older === undefined ? current : older[1]
        const hasResult = row !== null && (rightValue !== null || join.isLeftJoin)
        step.forward(key, hasResult ? join.joiner(row, rightValue, key) : null, timestampMs, null)
      }
    },
  })
  const table = {
    input,
    key: options.key ?? left.key,
    value: null,
    store: options.store,
    storeValue: options.value,
  }
  return planSourceTable(graph, graph.sublabel(label, 'table'), table)
}

function subscribe(
  step: Step,
  { right, isLeftJoin, options }: ForeignKeyJoin,
  leftValue: Serde<unknown>,
): Receiver {
  return (key, value, timestampMs, oldValue) => {
    step.at(timestampMs)
    const foreignKey = value === null ? null : refusePromise(options.foreignKey(value, key))
    const oldForeignKey = oldValue === null ? null : options.foreignKey(oldValue, key)
    const id = toId(right.key, foreignKey)
    const oldId = toId(right.key, oldForeignKey)
    const hash = hashOf(leftValue, value)
    const send = (target: unknown, request: number) =>
      step.forward(
        target,
        [request, key, hash, step.context.host.partition] satisfies Subscription,
        timestampMs,
        null,
      )
    if (isLeftJoin ? value === null && oldValue === null : id === null && oldId === null)
      return step.drop({ type: 'no-match' }, { key, value, timestampMs })
    if (id === null && !isLeftJoin) return send(oldForeignKey, REQUEST.unsubscribeAndAnswer)
    const hasMoved = oldId !== null && oldId !== id
    if (hasMoved) send(oldForeignKey, REQUEST.unsubscribe)
    send(
      id === null ? null : foreignKey,
      isLeftJoin || hasMoved ? REQUEST.subscribeAndAnswer : REQUEST.subscribe,
    )
  }
}

/** The key of a stored subscription is the length of the foreign key, the foreign key and the left key. */
function answer(
  step: Step,
  { left, right }: ForeignKeyJoin,
  { spec, lookUp }: { readonly spec: StoreSpec; readonly lookUp: Lookup },
): readonly Receiver[] {
  step.readsEmittedRows = true
  const store = step.store(spec)
  const idsByPrefix = new Map<string, Set<string>>()
  const remember = (prefix: string, id: string) =>
    idsByPrefix.set(prefix, (idsByPrefix.get(prefix) ?? new Set<string>()).add(id))
  const prefixOf = (foreignId: string) => `${foreignId.length}:${foreignId}`
  for (const { id } of store.entries())
    remember(id.slice(0, id.indexOf(':') + 1 + Number.parseInt(id, 10)), id)

  const onSubscription: Receiver = (foreignKey, value, timestampMs) => {
    // Only `subscribe` writes to the topic.
    const [request, leftKey, hash, partition] = value as Subscription
    const foreignId = toId(right.key, foreignKey)
    const isSubscribed = request === REQUEST.subscribe || request === REQUEST.subscribeAndAnswer
    if (foreignId !== null) {
      const prefix = prefixOf(foreignId)
      const entry = store.locate(prefix + toId(left.key, leftKey))
      storeRecord(
        step,
        { store, entry },
        { key: foreignKey, value: isSubscribed ? [hash, partition] : null, timestampMs },
      )
      if (isSubscribed) remember(prefix, entry.id)
      else if (idsByPrefix.get(prefix)?.delete(entry.id) && idsByPrefix.get(prefix)?.size === 0)
        idsByPrefix.delete(prefix)
    }
    if (request === REQUEST.unsubscribe) return
    const row = foreignId === null ? null : lookUp(foreignKey)
    if (row === null && request === REQUEST.subscribe)
      return step.drop({ type: 'no-match' }, { key: foreignKey, value: leftKey, timestampMs })
    if (row !== null && row.timestampMs > timestampMs) step.counts.newerRowCount += 1
    const reply: Answer = [isSubscribed ? (row?.value ?? null) : null, hash, partition]
    step.forward(leftKey, reply, Math.max(timestampMs, row?.timestampMs ?? -1), null)
  }
  const onRightRow: Receiver = (foreignKey, value, timestampMs) => {
    // The table keeps the row for later subscriptions.
    step.keep()
    const prefix = prefixOf(toId(right.key, foreignKey) ?? '')
    for (const id of [...(idsByPrefix.get(prefix) ?? [])].sort()) {
      // `onSubscription` stored this pair.
      const [hash, partition] = store.read(store.locate(id)) as readonly [string | null, number]
      step.forward(
        fromLatin1(left.key, id.slice(prefix.length)),
        [value, hash, partition] satisfies Answer,
        timestampMs,
        null,
      )
    }
  }
  return [onSubscription, onRightRow]
}

function hashOf(serde: Serde<unknown>, value: unknown): string | null {
  const bytes = value === null ? null : serde.serialize(value)
  return bytes === null ? null : createHash('sha256').update(bytes).digest().toString('base64', 0, HASH_BYTES)
}
