/** Generates streaming queries with their input, and the batch query that must give the same rows. */
import type { Dice } from '../../../testing/simulation/world/dice.ts'

/** Two streams and two tables. */
export const TOPICS = ['a', 'b', 't', 'u'] as const

/** Some hours before the clock of the simulation. */
const START_MS = 1_799_980_000_000
/** Times and durations are multiples of this, so that many records tie, or lie exactly on the edge of a window. */
const TICK_MS = 1_000

/** `v` is unique. It is negative in the last records, which close all windows. A null `g` deletes a table's row. */
export interface CaseRow {
  readonly topic: (typeof TOPICS)[number]
  readonly id: string
  readonly g: string | null
  readonly v: number
  readonly ts: number
}

interface Queries {
  /** The last one fills the topic RESULT. */
  readonly statements: readonly string[]
  readonly batch: string
}

/** One case. The second load is written while the queries run. */
export interface QueryCase extends Queries {
  readonly loads: readonly [readonly CaseRow[], readonly CaseRow[]]
}

/** Returns the case of a seed. */
export function generateCase(dice: Dice): QueryCase {
  const shape = dice.pick([
    'window',
    'window',
    'join',
    'join',
    'lookup',
    'tables',
    'two steps',
    'chain',
    'chain',
  ])
  const usesTable = shape === 'lookup' || (['two steps', 'chain'].includes(shape) && dice.chance(0.5))
  const graceMs = usesTable ? 0 : dice.pick([0, 2, 9]) * TICK_MS
  const loads = generateLoads(dice, graceMs)
  if (shape === 'window')
    return {
      loads,
      ...windowOver(dice, {
        graceMs,
        from: 'a',
        batchFrom: 'a',
        key: dice.pick(['a.id', 'a.g']),
        mayBeFinal: true,
      }),
    }
  if (shape === 'tables') return { loads, ...joinTables(dice) }
  const type = shape === 'join' ? dice.pick(['INNER', 'LEFT', 'FULL OUTER']) : dice.pick(['INNER', 'LEFT'])
  const join = usesTable ? lookUp(dice, type) : joinStreams(dice, type, graceMs)
  const pairs = {
    statements: [`CREATE STREAM result AS SELECT ${join.key}, a.v AS v, o.v AS w FROM ${join.from}`],
    batch: `SELECT a.v, o.v FROM ${join.batchFrom}`,
  }
  if (shape === 'lookup' && dice.chance(0.5)) {
    const statements = [
      'CREATE TABLE middle AS SELECT * FROM t',
      ...pairs.statements.map((sql) => sql.replace('JOIN t', 'JOIN middle')),
    ]
    return { loads, statements, batch: pairs.batch }
  }
  if (shape === 'join' || shape === 'lookup') return { loads, ...pairs }
  // A record without a partner has no o.g.
  const key = type === 'INNER' ? 'o.g' : 'a.g'
  const batchFrom = `(SELECT ${key}, a.v, greatest(a.ts, o.ts) AS ts FROM ${join.batchFrom})`
  if (shape === 'two steps')
    return { loads, ...windowOver(dice, { graceMs, from: join.from, batchFrom, key }) }
  const isJoinFirst = dice.chance(0.4)
  const first = isJoinFirst
    ? `SELECT ${join.key}, ${key} + '' AS g, a.v AS v FROM ${join.from}`
    : `SELECT id, g, v FROM a PARTITION BY ${dice.pick(['g', 'v'])}`
  const second =
    isJoinFirst || dice.chance(0.5)
      ? windowOver(dice, { graceMs, from: 'a', batchFrom: isJoinFirst ? batchFrom : 'a', key: 'a.g' })
      : pairs
  const statements = [
    `CREATE STREAM middle AS ${first}`,
    ...second.statements.map((sql) => sql.replace('FROM a', 'FROM middle a')),
  ]
  return { loads, statements, batch: second.batch }
}

interface WindowInput {
  readonly graceMs: number
  readonly from: string
  readonly batchFrom: string
  readonly key: string
  readonly mayBeFinal?: boolean
}

function windowOver(dice: Dice, { graceMs, from, batchFrom, key, mayBeFinal = false }: WindowInput): Queries {
  const type = dice.pick(['TUMBLING', 'HOPPING', 'SESSION'])
  const stepMs = dice.pick([2, 5, 20]) * TICK_MS
  const stepCount = type === 'HOPPING' ? 3 : 1
  const isFinal = mayBeFinal && dice.chance(0.4)
  const size = {
    TUMBLING: `SIZE ${stepMs}`,
    HOPPING: `SIZE ${stepCount * stepMs} MILLISECONDS, ADVANCE BY ${stepMs}`,
    SESSION: stepMs,
  }[type]
  const input = `(SELECT ${key.slice(2)} AS k, v, ts FROM ${batchFrom} WHERE ${isFinal ? 'v >= 0' : 'true'})`
  const inOrder = 'OVER (PARTITION BY k ORDER BY ts)'
  return {
    statements: [
      `CREATE TABLE result AS SELECT ${key}, AS_VALUE(${key}) AS k, WINDOWSTART AS s, COUNT(*) AS n, SUM(a.v) AS total FROM ${from}
       WINDOW ${type} (${size} MILLISECONDS, GRACE PERIOD ${graceMs} MILLISECONDS) GROUP BY ${key} EMIT ${isFinal ? 'FINAL' : 'CHANGES'}`,
    ],
    batch:
      type === 'SESSION'
        ? `SELECT k, min(ts), count(*), sum(v) FROM (SELECT *, sum(starts) ${inOrder} AS session FROM
           (SELECT *, coalesce(ts - lag(ts) ${inOrder} > ${stepMs}, true)::INT AS starts FROM ${input})) GROUP BY k, session`
        : `SELECT k, (ts // ${stepMs} - range) * ${stepMs} AS s, count(*), sum(v) FROM ${input}, range(${stepCount}) GROUP BY k, s`,
  }
}

function joinStreams(dice: Dice, type: string, graceMs: number) {
  const key = dice.pick(['a.id', 'a.g'])
  const on = `ON ${key} = ${dice.pick(['o.id', 'o.g'])}`
  const withinMs = dice.pick([1, 4, 12]) * TICK_MS
  return {
    key: type === 'FULL OUTER' ? 'ROWKEY' : key,
    from: `a ${type} JOIN b o WITHIN ${withinMs} MILLISECONDS GRACE PERIOD ${graceMs} MILLISECONDS ${on}`,
    batchFrom: `a ${type} JOIN b o ${on} AND abs(a.ts - o.ts) <= ${withinMs}`,
  }
}

function lookUp(dice: Dice, type: string) {
  const key = dice.pick(['a.id', 'a.g'])
  const versions = '(SELECT *, lead(ts, 1, 9e15::BIGINT) OVER (PARTITION BY id ORDER BY v) AS until FROM t)'
  return {
    key,
    from: `a ${type} JOIN t o ON ${key} = o.id`,
    batchFrom: `a ${type} JOIN ${versions} o ON ${key} = o.id AND a.ts >= o.ts AND a.ts < o.until AND o.g IS NOT NULL`,
  }
}

function joinTables(dice: Dice): Queries {
  const latest = (name: string) =>
    `(FROM ${name} QUALIFY v = max(v) OVER (PARTITION BY id) AND g IS NOT NULL) ${name}`
  if (dice.chance(0.3))
    return {
      statements: [
        'CREATE TABLE result AS SELECT g, AS_VALUE(g) AS k, SUM(v) AS total FROM t GROUP BY g HAVING COUNT(*) > 0',
      ],
      batch: `SELECT g, sum(v) FROM ${latest('t')} GROUP BY g`,
    }
  const type = dice.pick(['INNER', 'LEFT'])
  const on = `ON ${dice.pick(['t.id', 't.g', 't.g'])} = u.id`
  return {
    statements: [`CREATE TABLE result AS SELECT t.id, t.v AS v, u.v AS w FROM t ${type} JOIN u ${on}`],
    batch: `SELECT t.v, u.v FROM ${latest('t')} ${type} JOIN ${latest('u')} ${on}`,
  }
}

/** Streams are out of order by up to the grace period. Few keys leave partitions empty, and low keys are more frequent. */
function generateLoads(dice: Dice, graceMs: number): QueryCase['loads'] {
  const keys = Array.from({ length: dice.pick([2, 5, 12]) }, (_, index) => `k${index}`)
  const pickKey = () => `k${dice.below(1 + dice.below(keys.length))}`
  let nowMs = START_MS
  let v = 0
  const generate = (length: number) => {
    nowMs += TICK_MS
    return Array.from({ length }, (): CaseRow => {
      nowMs += (dice.chance(0.02) ? 50 : dice.below(2)) * TICK_MS
      const topic = dice.pick(['a', 'a', 'a', 'b', 'b', 't', 'u'])
      const isTable = topic === 't' || topic === 'u'
      const ts = nowMs - (isTable ? 0 : dice.pick([0, 0, graceMs, dice.below(graceMs + 1)]))
      return { topic, id: pickKey(), g: isTable && dice.chance(0.1) ? null : pickKey(), v: v++, ts }
    })
  }
  const count = dice.pick([60, 300, 600])
  const first = generate(dice.pick([0, count]))
  const second = generate(count)
  for (const topic of ['a', 'b'] as const)
    for (const id of keys) second.push({ topic, id, g: id, v: -v++, ts: nowMs + 500 * TICK_MS })
  return dice.chance(0.5) ? [first, second] : [[...first, ...second], []]
}
