/** `loupe groups` */

import { AppError } from '#contract/errors'
import { requireResetResult, toResetInput } from '#contract/logic/single-change'
import type { ResetStrategy } from '#contract/offsets'
import { UsageError } from '../../options.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { confirmPlan } from '../confirm-plan.ts'
import { listFlag, parseAsUsage, textFlag } from '../flags.ts'
import { countText, listOwnerField, printObject, printRows, reportWarnings } from '../output.ts'
import { planReset } from '../plan-changes.ts'
import { describeGroup, listGroups, parseResetTarget } from '../read-cluster.ts'

const list = readCommand({
  usage: 'list',
  summary: 'list the groups with their lag',
  examples: ['groups list'],
  flags: {},
  run: async (call) => {
    const { groups: rows, warnings } = await listGroups(call)
    await printRows(
      call,
      ['group', 'type', 'state', 'members', 'lag', 'topics', ...listOwnerField(call)],
      rows,
    )
    return reportWarnings(call, warnings)
  },
})

const describe = readCommand({
  usage: 'describe <group>',
  summary: 'show the offsets, lag and members of a group',
  examples: ['groups describe billing'],
  flags: {},
  run: async (call) => {
    const { facts, warnings, ...lists } = await describeGroup(call, call.args[0] ?? '')
    await printObject(call, facts, lists)
    return reportWarnings(call, warnings)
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
    topic: listFlag('TOPIC[:0,1]', 'reset only this topic, or these partitions of it'),
  },
  run: async (call) => {
    const { client, connectionId, flags, terminal } = call
    const [groupId = ''] = call.args
    const strategy = parseStrategy(flags.to, flags['shift-by'])
    const { rows, offsets, memberCount } = await planReset(call, { groupId, strategy, topics: flags.topic })
    const membersText = `Group ${groupId} has ${countText(memberCount, 'member')}. Kafka accepts new offsets only after its consumers have stopped.`
    if (memberCount > 0 && !flags['dry-run'])
      throw new AppError('broker-error', `${membersText} Nothing was changed.`)
    const confirmation = await confirmPlan(call, {
      rows,
      notes: memberCount > 0 ? [membersText] : [],
      objectName: groupId,
    })
    if (confirmation === null) return 0
    const reason = flags.to === undefined ? `Shift by ${flags['shift-by']}` : `To ${flags.to}`
    const { partitions } = await terminal.withoutInterruption(() =>
      client.changes
        .apply(toResetInput({ connectionId, groupId, offsets, reason, confirmation }))
        .then(requireResetResult),
    )
    await printRows(call, ['topic', 'partition', 'previousOffset', 'committedOffset', 'error'], partitions)
    const failedCount = partitions.filter(({ error }) => error !== null).length
    return reportWarnings(
      call,
      failedCount === 0 ? [] : [`${failedCount} of ${partitions.length} partitions were not reset.`],
    )
  },
})

const remove = changeCommand({
  usage: 'delete <group>',
  summary: 'delete a group and its offsets',
  examples: ['groups delete old-billing'],
  flags: {},
  run: async (call) => {
    const { client, connectionId, terminal } = call
    const [groupId = ''] = call.args
    const { partitions, members } = await describeGroup(call, groupId)
    if (members.length > 0)
      throw new AppError(
        'broker-error',
        `Group ${groupId} has ${countText(members.length, 'member')}. Stop its consumers first.`,
      )
    const row = { action: 'Delete group', object: groupId, partitions: partitions.length }
    const confirmation = await confirmPlan(call, { rows: [row], objectName: groupId })
    if (confirmation === null) return
    await terminal.withoutInterruption(() => client.groups.delete({ connectionId, groupId, confirmation }))
    await printRows(call, ['action', 'object', 'result'], [{ ...row, result: 'done' }])
  },
})

export const groups: CommandGroup = {
  usage: 'groups',
  summary: 'list, describe, reset and delete consumer groups',
  commands: [list, describe, reset, remove],
}

function parseStrategy(position: string | undefined, shift: string | undefined): ResetStrategy {
  if (position !== undefined && shift === undefined) return parseAsUsage(() => parseResetTarget(position))
  if (position !== undefined || shift === undefined) throw new UsageError('Pass either --to or --shift-by.')
  if (!/^[+-]?\d{1,15}$/.test(shift))
    throw new UsageError(`--shift-by expects a whole number, not "${shift}".`)
  return { type: 'shift', by: Number(shift) }
}
