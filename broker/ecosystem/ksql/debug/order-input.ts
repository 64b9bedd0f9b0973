/** Puts the records of a dry run into the order in which tasks take them: by time, but never against the order of a partition. */
import { CLOCK_TOLERANCE_MS, type InputRecord, type Topology } from '../../streams/index.ts'
import type { InputRange, InputRequest } from './read-input.ts'

/** A record with the time that its source gives it, or a move of stream time. */
export type Item = { readonly record: InputRecord | null; readonly timeMs: number }

/** The input of a run. */
export interface OrderedInput {
  /** The rows that joined tables had before the first item. */
  readonly tableRecords: readonly InputRecord[]
  readonly items: readonly Item[]
}

/** Yields the time of each record: its timestamp, or that of a TIMESTAMP column. */
export function* timeRecords({ layout }: Topology, records: readonly InputRecord[]) {
  for (const record of records) {
    const source = layout.nodes.find((node) => node.source?.topics[0]?.name === record.topic)?.source
    let timeMs = record.timestampMs
    try {
      const context = { ...record, streamTimeMs: -1, report: () => {} }
      timeMs =
        source?.timestamp?.(
          record.key && source.key.deserialize(record.key),
          record.value && source.value.deserialize(record.value),
          context,
        ) ?? timeMs
    } catch {
      timeMs = -1 // the run reports the error
    }
    yield { record, timeMs }
  }
}

interface OrderRequest extends InputRequest {
  /** The topics of joined tables, whose records do not count. */
  readonly wholeTopics: readonly string[]
  /** Those in which a stream looks up rows. */
  readonly lookedUpTopics: readonly string[]
  readonly nowMs: number
}

/** Selects the records that the request asks for. */
export function orderInput(
  timed: readonly { readonly record: InputRecord; readonly timeMs: number }[],
  { start, recordCount, ranges, wholeTopics, lookedUpTopics, nowMs }: OrderRequest,
): OrderedInput {
  const idOf = ({ topic, partition }: Pick<InputRange, 'topic' | 'partition'>) => `${partition} ${topic}`
  const isTable = ({ record }: Item) => wholeTopics.includes(record?.topic ?? '')
  // Sorting by the highest time so far of each partition equals taking the oldest first record again and again.
  const highestTimes = new Map<string, number>()
  const firstTimes = new Map<string, number>()
  // A record from the future must not hold back the older ones behind it.
  const isFuture = (timeMs: number) => timeMs > nowMs + CLOCK_TOLERANCE_MS
  const lastPastIndexes = new Map<string, number>()
  for (const [index, { record, timeMs }] of timed.entries())
    if (timeMs >= 0 && !isFuture(timeMs)) lastPastIndexes.set(idOf(record), index)
  const ownTimes = timed.map(({ record, timeMs }, index) =>
    isFuture(timeMs) && index < (lastPastIndexes.get(idOf(record)) ?? -1) ? -1 : timeMs,
  )
  for (const [index, { record }] of timed.entries()) {
    const timeMs = ownTimes[index] ?? -1
    if (timeMs >= 0 && !firstTimes.has(idOf(record))) firstTimes.set(idOf(record), timeMs)
  }
  const placed = timed.map((item, index) => {
    const id = idOf(item.record)
    const orderMs = Math.max(ownTimes[index] ?? -1, highestTimes.get(id) ?? firstTimes.get(id) ?? -1)
    highestTimes.set(id, orderMs)
    return { ...item, orderMs }
  })
  // Neither must any row that is looked up.
  const lowestTimes = new Map<string, number>()
  for (const item of placed.filter(({ record }) => lookedUpTopics.includes(record.topic)).reverse()) {
    const lowestMs = lowestTimes.get(idOf(item.record)) ?? item.orderMs
    item.orderMs = item.timeMs < 0 ? lowestMs : Math.min(item.timeMs, lowestMs)
    lowestTimes.set(idOf(item.record), item.orderMs)
  }
  const sorted = placed.sort(
    (left, right) => left.orderMs - right.orderMs || Number(isTable(right)) - Number(isTable(left)),
  )
  // Beyond the end of a range that was cut, the input would lack records of that partition.
  const isNewest = start.type === 'newest' || start.type === 'record'
  const cutTimes = ranges
    .filter(({ topic, isCut }) => isCut && !wholeTopics.includes(topic))
    .flatMap((range) => (isNewest ? firstTimes : highestTimes).get(idOf(range)) ?? [])
  const boundMs = isNewest ? Math.max(-1, ...cutTimes) : Math.min(...cutTimes)
  const complete = sorted.filter(
    (item) => !isTable(item) && (isNewest ? item.orderMs >= boundMs : item.orderMs <= boundMs),
  )
  const wanted = start.type === 'record' ? start.origin : null
  const endIndex =
    complete.findIndex(({ record }) => wanted?.offset === record.offset && idOf(record) === idOf(wanted)) + 1
  const chosen = isNewest
    ? complete.slice(0, endIndex || undefined).slice(-recordCount)
    : complete.slice(0, recordCount)
  const [first, last] = [chosen[0], chosen.at(-1)]
  if (first === undefined || last === undefined) return { tableRecords: [], items: [] }
  const firstIndex = sorted.indexOf(first)
  const isChosen = new Set(chosen)
  // Later rows of a table stay, because they explain a miss.
  const laterRows = sorted
    .slice(sorted.indexOf(last) + 1)
    .filter(isTable)
    .slice(0, recordCount)
  return {
    tableRecords: sorted
      .slice(0, firstIndex)
      .filter(isTable)
      .map(({ record }) => record),
    items: [
      ...sorted
        .slice(firstIndex, sorted.indexOf(last) + 1)
        .filter((item) => isTable(item) || isChosen.has(item)),
      ...laterRows,
    ],
  }
}
