import { type KStream, type KTable, StreamsBuilder, serdes, type Topology } from '../index.ts'
import type { Operator } from './topology-cases.ts'

type Stream = KStream<string, string>
type Table = KTable<string, string>

const TEXT = { key: serdes.string, value: serdes.string }
const APPEND = {
  initial: () => '1',
  add: (text: string, value: string) => `${text}+${value}`,
  subtract: (text: string, value: string) => `${text}-${value}`,
  merge: (left: string, right: string) => `${left}|${right}`,
}

/** Builds a generated topology, which writes the topic `out`. */
export function buildTopology(operators: readonly Operator[]): Topology {
  const builder = new StreamsBuilder()
  const stack: unknown[] = []
  for (const operator of operators) stack.push(apply(operator, builder, stack))
  // Every operator returns a stream or a table.
  const result = stack.pop() as Stream | Table
  const stream: Pick<KStream<string, string | null>, 'to'> = 'toStream' in result ? result.toStream() : result
  stream.to('out', { value: serdes.string })
  return builder.build()
}

function apply(operator: Operator, builder: StreamsBuilder, stack: unknown[]): unknown {
  // The generator pushes the inputs that each operator needs.
  const [stream, table] = [() => stack.pop() as Stream, () => stack.pop() as Table]
  const pair = (left: string | null, right: string | null) => `${left}&${right}`
  const keyIn = (value: string | null) => (value === null || value.startsWith('z') ? null : value.charAt(0))
  const join =
    'type' in operator && operator.type !== 'inner'
      ? operator.type === 'left'
        ? 'leftJoin'
        : 'outerJoin'
      : 'join'
  switch (operator.name) {
    case 'stream':
      return builder.stream(operator.topic, TEXT)
    case 'table':
      return builder.table(operator.topic, {
        ...TEXT,
        ...(operator.hasStore && { store: `store-${operator.topic}` }),
      })
    case 'selectKey':
      return stream().selectKey((_, value) => keyIn(value))
    case 'toTable':
      return stream().toTable()
    case 'filter':
      return table().filter((_, value) => value.charCodeAt(value.length - 1) % 3 !== 0)
    case 'mapValues':
      return table().mapValues((value) => `${value}1`)
    case 'regroup':
      return table()
        .groupBy((_, value) => [keyIn(value), value])
        .aggregate(APPEND)
    case 'aggregate':
      return stream().groupByKey().aggregate(APPEND)
    case 'windows':
      return aggregateWindows(stream(), operator)
    case 'suppressUntilClose':
      return table().suppress({ until: 'window-closes' })
    case 'suppressForTime':
      return table().suppress({
        until: 'time-limit',
        waitMs: operator.waitMs,
        maxRecords: operator.maxRecords,
      })
    case 'streamJoin': {
      const right = stream()
      return stream()[join](right, pair, { window: operator.window })
    }
    case 'lookup': {
      const right = table()
      return stream()[join === 'join' ? 'joinTable' : 'leftJoinTable'](right, pair)
    }
    case 'globalLookup':
      return stream()[join === 'join' ? 'joinGlobal' : 'leftJoinGlobal'](
        builder.globalTable('b', TEXT),
        pair,
        { lookupKey: (_, value) => keyIn(value) },
      )
    case 'tableJoin': {
      const right = table()
      return table()[join](right, pair)
    }
    case 'foreignKeyJoin': {
      const right = table()
      return table()[join === 'join' ? 'joinOnForeignKey' : 'leftJoinOnForeignKey'](right, pair, {
        foreignKey: keyIn,
      })
    }
  }
}

function aggregateWindows(
  stream: Stream,
  { type, sizeMs, advanceMs, graceMs, isFinal }: Extract<Operator, { name: 'windows' }>,
) {
  const grouped = stream.groupByKey()
  // With the default retention, Java loses final results when stream time jumps.
  const options = isFinal ? ({ emit: 'final', retentionMs: 3_600_000 } as const) : {}
  if (type === 'session')
    return grouped.windowedBy({ type, gapMs: sizeMs, graceMs }).aggregate(APPEND, options)
  return grouped
    .windowedBy(
      type === 'time' ? { type, sizeMs, advanceMs, graceMs } : { type, differenceMs: sizeMs, graceMs },
    )
    .aggregate(APPEND, options)
}
