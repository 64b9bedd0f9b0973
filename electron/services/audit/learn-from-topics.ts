/** Reads the newest records of an application, and learns a rule from them. */

import { delay } from '#broker/base'
import { type JsonNode, parseJsonNode } from '#broker/data'
import type { LearnedRule, LearnOptions } from '#broker/model'
import { classifySqlType, quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import type { AuditedCluster } from './audited-cluster.ts'
import { type Fields, learnRule, MIN_LEARNED_RECORDS } from './learn-rule.ts'
import { LogReader, type Offsets, offsetOf, toOffsets } from './read-logs.ts'
import { DEFAULT_GRACE_MS, listTopics } from './run-audit.ts'

const MAX_INPUTS = 500
/** More than inputs, because of fan-out and of the outputs of inputs that are not committed yet. */
const MAX_OUTPUTS = 10_000
const MAX_DEPTH = 3
const POLL_INTERVAL_MS = 2_000
const POSITION_COLUMNS = new Set(['_partition', '_offset', '_timestamp', '_bytes'])

/**
 * With a group, only committed inputs count as finished. An application can commit before it writes, so an input counts
 * as skipped only after `graceMs`.
 */
export async function learnFromTopics(
  { startOffsets = [], graceMs = DEFAULT_GRACE_MS, ...rule }: LearnOptions,
  cluster: AuditedCluster,
): Promise<LearnedRule> {
  const { clock, signal } = cluster
  const logs = await LogReader.open(cluster.client, listTopics(rule), signal)
  const read = async (topics: readonly string[], ends: Offsets, count: number) => {
    const records: Fields[] = []
    const starts = toOffsets(startOffsets)
    for (const topic of topics)
      records.push(...(await readNewest(cluster, { topic, starts, ends, count: count / topics.length })))
    return records
  }
  const finished = await (rule.group === undefined ? logs.ends('readCommitted') : logs.committed(rule.group))
  const deadlineMs = clock.monotonicMs() + graceMs
  const inputs = await read(rule.from, finished, MAX_INPUTS)
  for (; ; await delay(clock, POLL_INTERVAL_MS, signal)) {
    const isLast = clock.monotonicMs() >= deadlineMs || inputs.length < MIN_LEARNED_RECORDS
    const ends = await logs.ends('readCommitted')
    const outputLists: Fields[][] = []
    for (const topic of rule.to) outputLists.push(await read([topic], ends, MAX_OUTPUTS / rule.to.length))
    const learned = learnRule(rule, {
      inputs,
      outputs: outputLists.flat(),
      outputTopics: rule.to.flatMap((topic, index) => outputLists[index]?.map(() => topic) ?? []),
      deadLetters: await read(rule.deadLetters ?? [], ends, MAX_OUTPUTS),
    })
    if (isLast || (learned.rule !== null && learned.rule.where === rule.where)) return learned
  }
}

async function readNewest(
  cluster: AuditedCluster,
  range: { readonly topic: string; readonly starts: Offsets; readonly ends: Offsets; readonly count: number },
): Promise<Fields[]> {
  const { topic, starts, count } = range
  const ends = range.ends.get(topic) ?? []
  const firsts = ends.map((end, partition) =>
    Math.max(0, end - Math.ceil(count / ends.length), offsetOf(starts, { topic, partition })),
  )
  const offsetIn = (offsets: readonly number[]) => `[${offsets.join(', ')}][_partition + 1]`
  // The engine skips records only for a constant offset.
  const query = cluster.query(
    `FROM ${quoteIdentifier(topic)} WHERE _offset >= ${Math.min(...firsts)} AND _offset >= ${offsetIn(firsts)} AND _offset < ${offsetIn(ends)}`,
  )
  let next = await query.next()
  while (!next.done) next = await query.next()
  const { columns, rows } = next.value
  return rows.map(
    (row) =>
      new Map(
        columns.flatMap(({ name, type }, index) => {
          const text = row[index] ?? null
          if (text === null || POSITION_COLUMNS.has(name)) return []
          return classifySqlType(type) === 'nested'
            ? flatten(parseJsonNode(text), { text, path: [name] })
            : [[formatPath([name]), text] as const]
        }),
      ),
  )
}

function flatten(
  node: JsonNode,
  { text, path }: { readonly text: string; readonly path: readonly string[] },
): (readonly [string, string])[] {
  if (node.kind === 'null' || node.kind === 'array' || path.length > MAX_DEPTH) return []
  if (node.kind === 'object')
    return node.entries.flatMap(({ key, value }) => flatten(value, { text, path: [...path, key] }))
  const source = text.slice(node.start, node.end)
  return [[formatPath(path), node.kind === 'string' ? String(JSON.parse(source)) : source]]
}

function formatPath([column = '', ...names]: readonly string[]): string {
  if (column === '_headers') return `_headers[${quoteStringLiteral(names.join())}]`
  return [column, ...names]
    .map((name) => (/^[a-z_]\w*$/i.test(name) ? name : quoteIdentifier(name)))
    .join('.')
}
