/**
 * Random topologies with random records, out of order and late. A topology is a list of operators for a stack: each takes
 * its inputs from the stack and pushes its result. RunTopologies.java builds the same topologies. Aggregates
 * concatenate their values, so that they show any difference in content or order.
 */
import type { Random } from '../../../base/random.ts'
import type { JoinWindow } from '../index.ts'

type JoinType = 'inner' | 'left' | 'outer'

/** One step. */
export type Operator =
  | { readonly name: 'stream'; readonly topic: string }
  | { readonly name: 'table'; readonly topic: string; readonly hasStore: boolean }
  | {
      readonly name:
        | 'selectKey'
        | 'toTable'
        | 'filter'
        | 'mapValues'
        | 'regroup'
        | 'aggregate'
        | 'suppressUntilClose'
    }
  | { readonly name: 'suppressForTime'; readonly waitMs: number; readonly maxRecords: number }
  | { readonly name: 'streamJoin'; readonly type: JoinType; readonly window: JoinWindow }
  | { readonly name: 'lookup' | 'globalLookup' | 'tableJoin' | 'foreignKeyJoin'; readonly type: JoinType }
  | {
      readonly name: 'windows'
      readonly type: 'time' | 'sliding' | 'session'
      readonly sizeMs: number
      readonly advanceMs: number
      readonly graceMs: number
      readonly isFinal: boolean
    }

/** A topology with its input. */
export interface TopologyCase {
  readonly kind: string
  readonly operators: readonly Operator[]
  readonly records: readonly {
    readonly topic: string
    readonly key: string | null
    readonly value: string | null
    readonly timestampMs: number
  }[]
}

const RECORDS_PER_CASE = 100

/** Returns one case of each kind per round. */
export function generateCases(random: Random, roundCount: number): TopologyCase[] {
  return Array.from({ length: roundCount }, () =>
    Object.entries(generateTopologies(random)).map(([kind, operators]) => {
      const hasTwoTopics = operators.some(
        (operator) => operator.name === 'globalLookup' || ('topic' in operator && operator.topic === 'b'),
      )
      return { kind, operators, records: generateRecords(random, hasTwoTopics) }
    }),
  ).flat()
}

function generateTopologies(random: Random): Record<string, readonly Operator[]> {
  const maybe = (name: 'selectKey' | 'filter' | 'mapValues'): Operator[] =>
    random.below(3) === 0 ? [{ name }] : []
  const grace = () => (random.below(3) === 0 ? 0 : random.below(25))
  const stream = (topic: string): Operator[] => [{ name: 'stream', topic }, ...maybe('selectKey')]
  const table = (topic: string): Operator[] => {
    const source: Operator[] =
      random.below(4) > 0
        ? [{ name: 'table', topic, hasStore: random.below(2) === 0 }]
        : [...stream(topic), { name: 'toTable' }]
    return [...source, ...maybe('filter'), ...maybe('mapValues')]
  }
  const topologies: Record<string, readonly Operator[]> = {
    table: [...table('a'), ...maybe('filter')],
    aggregation: [...stream('a'), { name: 'aggregate' }, ...maybe('mapValues'), ...maybe('filter')],
    'table aggregation': [...table('a'), { name: 'regroup' }, ...maybe('filter')],
    'suppression for a time': [
      ...table('a'),
      { name: 'suppressForTime', waitMs: random.below(20), maxRecords: 1 + random.below(4) },
    ],
  }
  for (const shape of ['tumbling', 'hopping', 'sliding', 'session'] as const) {
    const windows = (isFinal: boolean): Operator[] => {
      const sizeMs = 2 + random.below(15)
      const type = shape === 'tumbling' || shape === 'hopping' ? 'time' : shape
      return [
        ...stream('a'),
        {
          name: 'windows',
          type,
          sizeMs,
          advanceMs: shape === 'hopping' ? 1 + random.below(sizeMs) : sizeMs,
          graceMs: grace(),
          isFinal,
        },
      ]
    }
    topologies[shape] = [...windows(false), ...(shape === 'tumbling' ? maybe('filter') : [])]
    topologies[`${shape}, final`] = windows(true)
    topologies[`${shape}, suppressed`] = [...windows(false), { name: 'suppressUntilClose' }]
  }
  for (const type of ['inner', 'left', 'outer'] as const) {
    const window = () => ({ beforeMs: random.below(12), afterMs: 1 + random.below(12) })
    const streams = () => [...stream('a'), ...stream('b')]
    topologies[`${type} stream join`] = [
      ...streams(),
      { name: 'streamJoin', type, window: { ...window(), graceMs: grace(), emitUnmatched: 'at-close' } },
    ]
    topologies[`${type} stream join, eager`] = [
      ...streams(),
      { name: 'streamJoin', type, window: { ...window(), emitUnmatched: 'at-once' } },
    ]
    topologies[`${type} table join`] = [
      ...table('a'),
      ...table('b'),
      { name: 'tableJoin', type },
      ...maybe('filter'),
    ]
    if (type === 'outer') continue
    topologies[`${type} table lookup`] = [...stream('a'), ...table('b'), { name: 'lookup', type }]
    topologies[`${type} global lookup`] = [...stream('a'), { name: 'globalLookup', type }]
    topologies[`${type} foreign-key join`] = [
      ...table('a'),
      ...table('b'),
      { name: 'foreignKeyJoin', type },
      ...maybe('filter'),
    ]
  }
  return topologies
}

/** The first letter of a value is a key, and `z` stands for null. */
function generateRecords(random: Random, hasTwoTopics: boolean): TopologyCase['records'] {
  const stepMs = 2 + random.below(8)
  let nowMs = random.below(2) * 1_000
  return Array.from({ length: RECORDS_PER_CASE }, (_, index) => {
    nowMs += random.below(30) === 0 ? 60 : random.below(stepMs)
    return {
      topic: hasTwoTopics && random.below(2) === 0 ? 'b' : 'a',
      key: random.below(25) === 0 ? null : 'klmn'.charAt(random.below(4)),
      value: random.below(10) === 0 ? null : `${'kkllmmnz'.charAt(random.below(8))}${index}`,
      timestampMs: Math.max(0, nowMs - (random.below(3) === 0 ? random.below(40) : 0)),
    }
  })
}
