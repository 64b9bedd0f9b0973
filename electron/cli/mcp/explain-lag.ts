/** Watches a group for some seconds, and puts its verdict and the facts about its lag into sentences. */

import { setTimeout as sleep } from 'node:timers/promises'
import { partitionKey } from '#broker/base'
import { formatFigure } from '#contract/figure'
import type { GroupDetail } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'
import { type PartitionVerdict, VERDICT_LABELS } from '#contract/types/verdict'
import { capitalize, forecastText } from '#logic/health/forecast-text'
import { describeLagParts } from '#logic/health/lag'
import { type ClusterContext, describeGroup, toVerdictFields } from '../read-cluster.ts'
import { toJsonRow } from '../terminal/output.ts'

/** Number of partitions that a finding names. */
const MAX_NAMED_PARTITIONS = 10
/** Without a running app, each question is also a sample. */
const SAMPLE_SECONDS = 3

export async function explainLag(context: ClusterContext, groupId: string, seconds: number) {
  const { client, options } = context
  const input = { connectionId: context.connectionId, groupId }
  const before = await describeGroup(context, groupId, { acceptsLog: true })
  for (let leftSeconds = seconds; leftSeconds > 0; leftSeconds -= SAMPLE_SECONDS) {
    await client.history.verdicts(input, options)
    await sleep(Math.min(leftSeconds, SAMPLE_SECONDS) * 1_000, null, options)
  }
  const { facts, detail, partitions, members } = await describeGroup(context, groupId, { acceptsLog: true })
  const { groups, partitions: verdicts } = await client.history.verdicts(input, options)
  const [stats] = groups
  const kinds = new Map(verdicts.map((row) => [partitionKey(row), row.kind]))
  return {
    ...toJsonRow(facts),
    ...toVerdictFields(stats),
    findings: [
      `${VERDICT_LABELS[stats?.verdict.kind ?? 'unknown']}. The lag is ${formatFigure(detail.lag, String)}.`,
      ...describePartitions(verdicts),
      ...describeRates(before.detail, detail, stats),
      ...listFacts(detail),
    ],
    partitions: partitions
      .map((row) => ({ ...row, verdict: kinds.get(partitionKey(row)) ?? 'unknown' }))
      .sort((a, b) => (b.lag ?? -1) - (a.lag ?? -1)),
    members: detail.areMembersUnknown ? null : members,
  }
}

function describePartitions(verdicts: readonly PartitionVerdict[]): string[] {
  const troubled = verdicts.filter(({ kind }) => kind !== 'keepsUp')
  return [
    ...Map.groupBy(troubled, ({ cause, topic }) => (cause === 'leftOver' ? topic : cause)).values(),
  ].flatMap((rows) => {
    const [first] = rows
    if (first === undefined) return []
    const names = rows
      .slice(0, MAX_NAMED_PARTITIONS)
      .map(
        (row) =>
          `${row.topic}-${row.partition} (${row.kind === 'stuck' ? 'has not advanced past ' : ''}offset ${row.nextOffset ?? row.offset ?? 'none'})`,
      )
    const reason = first.reason === '' ? '' : `: ${first.reason}`
    const advice =
      first.cause === 'watching'
        ? ' Ask again in a minute.'
        : first.kind === 'stuck' && first.cause !== 'transaction'
          ? ' Offsets do not tell which record is the cause: it can be a later one, or none.'
          : ''
    const label = first.cause === 'leftOver' ? 'Left-over offsets' : VERDICT_LABELS[first.kind]
    return `${label} in ${names.join(', ')}${rows.length > names.length ? ' and more' : ''}${reason}.${advice}`
  })
}

/** The samples of a running app come first, because they cover more commits than the two readings. */
function describeRates(before: GroupDetail, after: GroupDetail, stats: GroupStats | undefined): string[] {
  const describe = (period: string, readRate: number, writeRate: number) =>
    `In ${period} s, the group committed ${readRate.toFixed(1)} records/s while producers wrote ${writeRate.toFixed(1)}.`
  if (stats !== undefined && stats.readPerSecond !== null && stats.writtenPerSecond !== null) {
    const trend = stats.verdict.kind === 'stuck' ? '' : capitalize(forecastText(stats.forecast))
    return [`${describe('up to 60', stats.readPerSecond, stats.writtenPerSecond)}${trend && ` ${trend}.`}`]
  }
  const seconds = Math.max(1, Math.round((after.sampledAtMs - before.sampledAtMs) / 1_000))
  const earlierRows = new Map(before.partitions.map((row) => [partitionKey(row), row]))
  const rows = after.partitions.filter(({ committedOffset }) => committedOffset !== null)
  const rateOf = (field: 'committedOffset' | 'endOffset') =>
    rows.reduce((sum, row) => {
      const count = Number(row[field] ?? NaN) - Number(earlierRows.get(partitionKey(row))?.[field] ?? NaN)
      return count >= 0 ? sum + count / seconds : NaN
    }, 0)
  const [readRate, writeRate] = [rateOf('committedOffset'), rateOf('endOffset')]
  return rows.length === 0 || Number.isNaN(readRate + writeRate)
    ? ['The rates are unknown, because offsets were missing or moved back.']
    : [describe(String(seconds), readRate, writeRate)]
}

function listFacts({ state, members, partitions }: GroupDetail): string[] {
  const idleCount = members.filter(({ assignments }) =>
    assignments.every((assignment) => assignment.partitions.length === 0),
  ).length
  return [
    describeLagParts(partitions),
    /rebalance|assigning|reconciling/i.test(state) ? `The group is rebalancing (${state}).` : null,
    idleCount > 0 ? `Members without a partition: ${idleCount}. More consumers would not help.` : null,
  ].filter((text) => text !== null)
}
