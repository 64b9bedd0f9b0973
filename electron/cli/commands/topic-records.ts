/** `loupe topics delete-records` and `loupe topics statistics` */

import { AppError } from '#contract/errors'
import { buildStatisticsSql, RECORD_COLUMN_PATTERN, TopicStatistics } from '#logic/sql/topic-statistics'
import { parseIntegerOption } from '../../flags/options.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { changeCommand, readCommand } from '../command.ts'
import { integerFlag, listFlag } from '../flags.ts'
import { runSql } from '../sql/run-sql.ts'
import { printObject, printRows, reportFailures } from '../terminal/output.ts'

export const deleteRecords = changeCommand({
  usage: 'delete-records <topic>',
  summary: 'delete all records of a topic, or those before an offset',
  examples: [
    'topics delete-records orders --dry-run',
    'topics delete-records orders --partition 0 --before 1200',
  ],
  flags: {
    partition: listFlag('0,1', 'only these partitions'),
    before: integerFlag('keep the records from this offset on', {
      min: 0,
      max: Number.MAX_SAFE_INTEGER,
      placeholder: 'OFFSET',
    }),
  },
  run: async (call) => {
    const { client, connectionId, flags, terminal } = call
    const [name = ''] = call.args
    const { partitions, topicId } = await client.topics.get({ connectionId, name }, call.options)
    const selected = flags.partition
      .flatMap((list) => list.split(','))
      .map((text) => parseIntegerOption(text, { name: 'partition', min: 0, max: partitions.length - 1 }))
    const rows = partitions
      .filter(({ partition }) => selected.length === 0 || selected.includes(partition))
      .map(({ partition, startOffset, endOffset, error }) => {
        if (startOffset === null || endOffset === null)
          throw new AppError('broker-error', `${name}-${partition}: ${error} Nothing was changed.`)
        const beforeOffset = flags.before ?? endOffset
        if (beforeOffset > endOffset)
          throw new AppError(
            'invalid-input',
            `${name}-${partition} ends at offset ${endOffset}. Nothing was changed.`,
          )
        return {
          partition,
          startOffset,
          beforeOffset,
          deletedOffsets: Math.max(0, beforeOffset - startOffset),
        }
      })
    // The rights, the cleanup policy and the readers are those of the topic, so one partition tells them.
    const change = {
      type: 'deleteRecords',
      topic: name,
      partition: rows[0]?.partition ?? null,
      beforeOffset: null,
    } as const
    const [preview] = await client.changes.preview({ connectionId, changes: [change] }, call.options)
    if (preview?.problem) throw new AppError('invalid-input', `${preview.problem} Nothing was changed.`)
    const notes = [preview?.use ?? [], 'This cannot be undone.'].flat()
    const confirmation = await confirmPlan(call, {
      rows,
      notes,
      caveats: preview?.caveats ?? [],
      objectName: name,
    })
    if (confirmation === null) return 0
    const results = await terminal.withoutInterruption(() =>
      client.topics.deleteRecords({ connectionId, name, topicId, partitions: rows, confirmation }),
    )
    await printRows(call, ['partition', 'startOffset', 'error'], results)
    return reportFailures(call, [...new Set(results.flatMap(({ error }) => error ?? []))])
  },
})

export const statistics = readCommand({
  usage: 'statistics <topic>',
  summary: 'read a whole topic, and show its sizes, skew, hot keys, schemas and fields',
  examples: ['topics statistics orders'],
  flags: {},
  run: async (call) => {
    const { runId } = await runSql(call, {
      text: buildStatisticsSql(call.args[0] ?? ''),
      parameters: {},
      scope: 'all',
    })
    const [row] = await call.client.sql.rows({ runId, offset: 0 }, call.options)
    const {
      totals: { keySizes, valueSizes, ...counts },
      partitions,
      hotKeys,
      schemas,
      types,
      valueCounts,
    } = TopicStatistics.parse(JSON.parse(row?.[0] ?? ''))
    const rename = (field: string, rows: typeof schemas | typeof partitions) =>
      rows.map(({ name, ...rest }) => ({ [field]: name, ...rest }))
    await printObject(call, counts, {
      partitions: rename('partition', partitions),
      sizes: Object.entries({ key: keySizes, value: valueSizes }).map(
        ([bytesOf, [min = null, median = null, average = null, p99 = null, max = null]]) => ({
          bytesOf,
          min,
          median,
          average,
          p99,
          max,
        }),
      ),
      hotKeys: rename('key', hotKeys),
      schemas: rename('schemaId', schemas),
      fields: Object.entries(types)
        .filter(([field]) => !RECORD_COLUMN_PATTERN.test(field))
        .map(([field, type]) => ({ field, type, count: valueCounts[field] ?? 0 })),
    })
  },
})
