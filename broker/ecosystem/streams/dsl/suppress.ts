/** Holds back a table's updates. Only the last update of each key is emitted. */

import { createMinHeap } from '../../../base/index.ts'
import { storeRecord } from '../operators/table-writer.ts'
import type { Windowed } from '../records.ts'
import { tupleSerde } from '../serdes/tuple-serde.ts'
import { fromLatin1, type StoreSpec, toId } from '../state/state-store.ts'
import type { Receiver, Step } from '../task/step.ts'
import { internalSerde, invalidTopology, requireInteger } from './graph.ts'
import type { SuppressOptions } from './options.ts'
import { lookUpInStore, type TablePlan } from './table-plan.ts'

/** The time from which the wait counts, the latest value, and the value that later steps last saw. */
type Held = readonly [timeMs: number, value: unknown, emittedValue: unknown]

interface Limits {
  readonly waitMs: number
  readonly maxRecords: number
  readonly isFinal: boolean
}

/** Adds the step. @throws StreamsError `invalid-topology` if the table has no windows to wait for. */
export function planSuppress(parent: TablePlan, options: SuppressOptions): TablePlan {
  const { graph } = parent
  const limits = readLimits(parent, options)
  const label = graph.label('suppress', options)
  const value = internalSerde(null, parent.value)
  const store = graph.store({
    name: label.name,
    key: parent.key,
    logsTime: true,
    value: tupleSerde([null, value, value]),
  })
  parent.sendOldValues(true)
  const node = graph.add(label, {
    inputs: [parent.node],
    stores: [store],
    emitsAtClose: true,
    create: (step) => suppress(step, store, limits),
  })
  return {
    ...parent,
    node,
    sendOldValues: () => true,
    keepHistory: undefined,
    prepareLookup() {
      const createLookup = parent.prepareLookup()
      return (step) => {
        const lookUpHeld = lookUpInStore(store)(step)
        const lookUp = createLookup(step)
        return (key) => {
          const row = lookUpHeld(key)
          if (row === null) return lookUp(key)
          const [, , emittedValue] = asHeld(row.value)
          return emittedValue === null ? null : { value: emittedValue, timestampMs: -1 }
        }
      }
    },
  }
}

function readLimits({ closeDelayMs }: TablePlan, options: SuppressOptions): Limits {
  if (options.until === 'time-limit') {
    const { waitMs, maxRecords = Number.MAX_SAFE_INTEGER } = options
    return {
      waitMs: requireInteger(waitMs, 'waitMs', 0),
      maxRecords: requireInteger(maxRecords, 'maxRecords', 0),
      isFinal: false,
    }
  }
  if (closeDelayMs === null)
    throw invalidTopology('Only the result of a windowed aggregation can wait until its windows close')
  return { waitMs: closeDelayMs, maxRecords: Number.MAX_SAFE_INTEGER, isFinal: true }
}

function suppress(step: Step, spec: StoreSpec, { waitMs, maxRecords, isFinal }: Limits): Receiver {
  const store = step.store(spec)
  const queue = createMinHeap<{ readonly timeMs: number; readonly id: string }>((left, right) =>
    left.timeMs === right.timeMs ? left.id < right.id : left.timeMs < right.timeMs,
  )
  for (const entry of store.entries()) queue.push({ timeMs: asHeld(store.readCopy(entry))[0], id: entry.id })
  let streamTimeMs = store.maxTimestampMs
  const emitDue = () => {
    for (let next = queue.peek(); next !== undefined; next = queue.peek()) {
      if (
        next.timeMs > Math.min(streamTimeMs, step.context.clock.limitMs) - waitMs &&
        queue.length <= maxRecords
      )
        break
      queue.pop()
      const due = store.locate(next.id)
      const [, dueValue, dueOldValue] = asHeld(store.readCopy(due))
      store.set(due, null, due.timestampMs)
      if (dueValue !== null || !isFinal)
        step.forward(fromLatin1(spec.key, due.id), dueValue, due.timestampMs, dueOldValue)
    }
  }
  step.advance = (timeMs) => {
    streamTimeMs = Math.max(streamTimeMs, timeMs)
    emitDue()
  }
  return (key, value, timestampMs, oldValue) => {
    const id = toId(spec.key, key)
    if (id === null) return step.drop({ type: 'null-key' }, { key, value, timestampMs })
    streamTimeMs = Math.max(streamTimeMs, timestampMs)
    const entry = store.locate(id)
    const isNew = entry.value === null
    // `readLimits` accepts final results only for windowed keys.
    const firstTimeMs = isFinal ? (key as Windowed<unknown>).endMs : timestampMs
    const [timeMs, , emittedValue] = isNew ? [firstTimeMs, null, oldValue] : asHeld(store.readCopy(entry))
    storeRecord(step, { store, entry }, { key, value: [timeMs, value, emittedValue], timestampMs })
    if (isNew) queue.push({ timeMs, id })
    emitDue()
  }
}

function asHeld(value: unknown): Held {
  // Only `suppress` writes the store.
  return value as Held
}
