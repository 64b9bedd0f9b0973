/** `loupe groups` */

import { countOf } from '#broker/base'
import { selectCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { ACCURACY_MARKS, type Figure, numberOf } from '#contract/figure'
import { type GroupStats } from '#contract/kafka/history'
import type { ResetStrategy } from '#contract/kafka/offsets'
import { VERDICT_LABELS } from '#contract/types/verdict'
import { parseOffsetsFile } from '#logic/changes/offsets-file'
import { requireResetResult, toResetInput } from '#logic/changes/single-change'
import { formatRoughDuration } from '#logic/health/forecast-text'
import { describeLagParts, describeUncommitted, isUncommitted } from '#logic/health/lag'
import { UsageError } from '../../flags/options.ts'
import { confirmPlan, settleWhilePlanning } from '../changes/confirm-plan.ts'
import { deleteOffsets } from '../changes/delete-offsets.ts'
import { planReset, requirePermissions } from '../changes/plan-changes.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { listFlag, parseAsUsage, textFlag } from '../flags.ts'
import {
  describeGroup,
  listGroups,
  parseResetTarget,
  readVerdicts,
  toVerdictFields,
} from '../read-cluster.ts'
import { type OutputCall, printObject, printRows, reportFailures } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'
import type { Terminal } from '../terminal/terminal.ts'

const list = readCommand({
  usage: 'list',
  summary: 'list the groups with their lag, delay and verdict',
  examples: ['groups list'],
  flags: {},
  run: async (call) => {
    const { groups: rows, caveats } = await listGroups(call)
    const verdictFields =
      call.flags.format === 'json' ? (['delaySeconds', 'delayAccuracy'] as const) : (['delay'] as const)
    await printRows(
      call,
      // A list of topics can be wider than its column, so it is the last.
      ['group', 'type', 'state', 'members', 'lag', ...verdictFields, 'verdict', 'owner', 'topics'],
      rows.map(({ stats, ...row }) => ({
        ...row,
        ...toVerdictFields(stats),
        ...toVerdictCells(call, stats),
      })),
    )
    call.terminal.report(caveats)
  },
})

const describe = readCommand({
  usage: 'describe <group>',
  summary: 'show the offsets, lag, verdict and members of a group',
  examples: ['groups describe billing'],
  flags: {},
  run: async (call) => {
    const [groupId = ''] = call.args
    const [{ facts, detail, partitions, members, ...lists }, { groups, caveats }] = await Promise.all([
      describeGroup(call, groupId, { acceptsLog: true }),
      readVerdicts(call, groupId),
    ])
    const [stats] = groups
    const { delay, verdict } = toVerdictCells(call, stats)
    call.terminal.report(caveats)
    await printObject(
      call,
      {
        ...facts,
        ...(detail.areMembersUnknown && { members: call.flags.format === 'json' ? null : 'unknown' }),
        ...(call.flags.format === 'json' ? toVerdictFields(stats) : { delay, verdict }),
      },
      { partitions, ...(!detail.areMembersUnknown && { members }), ...lists },
    )
    const { stuckAt, reason = '' } = stats?.verdict ?? {}
    if (stuckAt)
      call.terminal.note(
        `The group has not advanced past offset ${stuckAt.offset} of ${stuckAt.topic}-${stuckAt.partition}: ${reason}.`,
      )
    const uncommitted = describeUncommitted(detail.partitions.filter(isUncommitted))
    const leftOver = facts.leftOverTopics
      ? `The offsets of ${facts.leftOverTopics.join(', ')} are left over: no member subscribes there. "loupe groups delete" with --topic deletes them while the group runs.`
      : null
    for (const note of [uncommitted, describeLagParts(detail.partitions), leftOver])
      if (note !== null) call.terminal.note(note)
  },
})

const reset = changeCommand({
  usage: 'reset <group>',
  summary: 'move the offsets of a group that has no members',
  examples: [
    'groups reset billing --to earliest --dry-run',
    'groups reset billing --to "2h ago" --topic orders',
    'groups reset billing --shift-by 1 --topic orders:3 --yes',
  ],
  flags: {
    to: textFlag(
      'POSITION',
      'earliest, latest, an offset, a time, or group:ID for the offsets of another group',
    ),
    'shift-by': textFlag('N', 'move each offset by this number, which can be negative'),
    'from-file': textFlag(
      'FILE',
      'a table or JSON with topic, partition and offset, as kafka-consumer-groups.sh exports it',
    ),
    topic: listFlag('TOPIC[:0,1]', 'reset only this topic, or these partitions of it'),
  },
  run: async (call) => {
    const { client, connectionId, flags, terminal } = call
    const [groupId = ''] = call.args
    const file = flags['from-file']
    if ([flags.to, flags['shift-by'], file].filter((text) => text !== undefined).length !== 1)
      throw new UsageError('Pass either --to or --shift-by, or --from-file.')
    const strategy =
      file === undefined
        ? parseStrategy(flags.to, flags['shift-by'])
        : await readStrategy(file, groupId, terminal)
    const { rows, offsets, memberCount, notes, identity, caveats } = await settleWhilePlanning(
      call,
      planReset(call, { groupId, strategy, topics: flags.topic }),
    )
    terminal.report(caveats) // before the confirmation
    const membersText = `Group ${groupId} has ${countOf(memberCount, 'member')}. Kafka accepts new offsets only after its consumers have stopped.`
    if (memberCount > 0 && !flags['dry-run'])
      throw new AppError('broker-error', `${membersText} Nothing was changed.`)
    const confirmation = await confirmPlan(call, {
      rows,
      notes: memberCount > 0 ? [membersText] : notes,
      objectName: groupId,
    })
    if (confirmation === null) return 0
    const reason =
      strategy.type === 'shift'
        ? `Shift by ${flags['shift-by']}`
        : `To ${flags.to ?? 'the offsets of a file'}`
    const { partitions } = await terminal.withoutInterruption(() =>
      client.changes
        .apply(toResetInput({ connectionId, groupId, offsets, reason, identity, confirmation }))
        .then(requireResetResult),
    )
    await printRows(call, ['topic', 'partition', 'previousOffset', 'committedOffset', 'error'], partitions)
    const failedCount = partitions.filter(({ error }) => error !== null).length
    return reportFailures(
      call,
      failedCount === 0 ? [] : [`${failedCount} of ${partitions.length} partitions were not reset.`],
    )
  },
})

const remove = changeCommand({
  usage: 'delete <group>',
  summary: 'delete a group and its offsets, or only its offsets in some topics',
  examples: ['groups delete old-billing', 'groups delete billing --topic refunds'],
  flags: {
    topic: listFlag(
      'TOPIC',
      'delete only the offsets of this topic; the group may run if no member subscribes to it',
    ),
  },
  run: async (call) => {
    const { client, connectionId, terminal } = call
    const [groupId = ''] = call.args
    // The plan says what the caveats mean for the deletion.
    const { partitions, members, detail } = await describeGroup(
      { ...call, client: call.backend.client },
      groupId,
    )
    if (call.flags.topic.length > 0) return deleteOffsets(call, detail, call.flags.topic)
    if (members.length > 0)
      throw new AppError(
        'broker-error',
        `Group ${groupId} has ${countOf(members.length, 'member')}. Stop its consumers first.`,
      )
    await requirePermissions(call, [{ operation: 'Delete', group: groupId }])
    const row = { action: 'Delete group', object: groupId, partitions: partitions.length }
    const caveats = selectCaveats(detail.caveats, 'topics').map((caveat) => ({
      ...caveat,
      message: `${caveat.message} The group also loses its offsets in the other topics.`,
    }))
    const confirmation = await confirmPlan(call, { rows: [row], caveats, objectName: groupId })
    if (confirmation === null) return 0
    await terminal.withoutInterruption(() =>
      client.groups.delete({ connectionId, groupId, expectedOffsets: partitions, confirmation }),
    )
    await printRows(call, ['action', 'object', 'result'], [{ ...row, result: 'done' }])
    return 0
  },
})

export const groups: CommandGroup = {
  usage: 'groups',
  summary: 'list, describe, reset and delete consumer groups',
  commands: [list, describe, reset, remove],
}

/** JSON has the verdict's code, and the other formats have its words. CSV has the delay in seconds. */
function toVerdictCells({ flags }: OutputCall, stats: GroupStats | undefined) {
  const kind = stats?.verdict.kind ?? 'unknown'
  return {
    delay: flags.format === 'csv' ? toWholeSeconds(stats?.delay) : toDelayCell(stats?.delay),
    verdict: flags.format === 'json' ? kind : VERDICT_LABELS[kind].toLowerCase(),
  }
}

function toWholeSeconds(delay: Figure | undefined): Figure | null {
  if (delay === undefined || delay.kind === 'unknown') return null
  return delay.kind === 'exact'
    ? { ...delay, value: Math.round(delay.value) }
    : { ...delay, roughValue: Math.round(delay.roughValue) }
}

/** Every delay is an estimate, so only a bound is marked. */
function toDelayCell(delay: Figure | undefined): string | null {
  const seconds = numberOf(delay)
  if (seconds === null) return null
  const sign = delay?.kind === 'atLeast' || delay?.kind === 'atMost' ? ACCURACY_MARKS[delay.kind].sign : ''
  return `${sign}${seconds === 0 ? '0 s' : formatRoughDuration(seconds, delay?.kind)}`
}

async function readStrategy(file: string, groupId: string, terminal: Terminal): Promise<ResetStrategy> {
  const parsed = parseOffsetsFile(await readUserFile(file, terminal), groupId)
  if ('problem' in parsed) throw new AppError('invalid-input', `${file}: ${parsed.problem}`)
  for (const note of parsed.notes) terminal.note(note)
  return { type: 'file', offsets: [...parsed.offsets] }
}

function parseStrategy(position: string | undefined, shift = ''): ResetStrategy {
  if (position !== undefined) return parseAsUsage(() => parseResetTarget(position))
  if (!/^[+-]?\d{1,15}$/.test(shift))
    throw new UsageError(`--shift-by expects a whole number, not "${shift}".`)
  return { type: 'shift', by: Number(shift) }
}
