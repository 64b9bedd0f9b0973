/** Runs a generated case of one query as the debugger does. */
import { partitionForKey } from '../../../client/index.ts'
import { orderInput, timeRecords } from '../debug/order-input.ts'
import { Replay } from '../debug/replay.ts'
import type { KsqlEngine } from '../engine/index.ts'
import { type QueryCase, TOPICS } from './query-cases.ts'
import { toRecord } from './simulate-queries.ts'

/** Returns the sorted rows of the result. */
export function dryRunCase(engine: KsqlEngine, queryCase: QueryCase, nowMs: number): string[] {
  const [stored] = engine.catalog.queries.values()
  const query = stored?.plan?.outline.query
  if (!query) return []
  const replay = new Replay({ query, text: stored.sql, sinkName: 'RESULT', context: engine.planContext({}) })
  const { topology, resultKind } = replay.plan
  const { sourceTopics } = topology.describe()
  const records = queryCase.loads
    .flat()
    .filter(({ topic }) => sourceTopics.includes(topic))
    .map((row, offset) => {
      const record = toRecord(row, queryCase.timeIn)
      return {
        ...record,
        offset,
        headers: [],
        partition: partitionForKey(record.key, queryCase.partitionCount),
      }
    })
  const tables = sourceTopics.includes('a') ? ['t', 'u'] : []
  const ordered = orderInput([...timeRecords(topology, records)], {
    start: { type: 'earliest' },
    recordCount: records.length,
    ranges: [],
    wholeTopics: tables,
    lookedUpTopics: tables,
    nowMs,
  })
  const partitionCounts = new Map(TOPICS.map((topic) => [topic, queryCase.partitionCount]))
  const rows = new Map<string | number, string>()
  const steps = replay.runTo(
    ordered.items.length - 1,
    { ...ordered, partitionCounts, nowMs },
    {
      onRow: ({ values, info }) => {
        const id = resultKind === 'TABLE' ? JSON.stringify([info.key, info.window]) : rows.size
        if (info.isTombstone) rows.delete(id)
        else rows.set(id, JSON.stringify(values.slice(1)).replaceAll(/null|["[\]]/g, ''))
      },
    },
  )
  Array.from(steps)
  return [...rows.values()].sort()
}
