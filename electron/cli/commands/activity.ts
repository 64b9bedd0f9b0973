/** `loupe activity` and `loupe undo` */
import { countOf } from '#broker/base'
import { listEntriesInEffect, MAX_ACTIVITY_ENTRIES } from '#contract/app/activity'
import { AppError } from '#contract/errors'
import { UsageError } from '../../flags/options.ts'
import { applyChanges } from '../changes/confirm-plan.ts'
import { changeCommand, readCommand } from '../command.ts'
import { integerFlag, switchFlag, textFlag } from '../flags.ts'
import type { ClusterContext } from '../read-cluster.ts'
import { printRows } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

const DEFAULT_ENTRY_COUNT = 20

export const activity = readCommand({
  usage: 'activity',
  summary: 'list the changes that Loupe has made to a cluster, newest first',
  examples: ['activity', 'activity --search orders --limit 100'],
  flags: {
    search: textFlag('WORDS', 'only the entries that contain these words'),
    limit: integerFlag(`the maximum number of entries (default: ${DEFAULT_ENTRY_COUNT})`, {
      min: 1,
      max: MAX_ACTIVITY_ENTRIES,
    }),
  },
  run: async (call) => {
    const entries = await readEntries(call, call.flags.search ?? '')
    const rows = entries.slice(0, call.flags.limit ?? DEFAULT_ENTRY_COUNT).map((entry) => ({
      ...entry,
      time: new Date(entry.timeMs).toISOString(),
      object: entry.objectName,
      result: entry.undoneBy === null ? (entry.error ?? 'done') : 'undone',
      canUndo: entry.undo !== null && entry.undoneBy === null,
    }))
    await printRows(call, ['id', 'time', 'action', 'object', 'before', 'after', 'result', 'canUndo'], rows)
  },
})

export const undo = changeCommand({
  usage: 'undo [id]',
  summary: 'undo the latest change, or the change with this id from loupe activity',
  examples: ['undo', 'undo 42 --connection Staging', 'undo --last 5'],
  flags: {
    force: switchFlag('undo even if the object has changed since'),
    last: integerFlag('undo this many of the latest changes, newest first', {
      min: 1,
      max: MAX_ACTIVITY_ENTRIES,
    }),
  },
  run: async (call) => {
    const [id] = call.args
    if (id !== undefined && call.flags.last !== undefined)
      throw new UsageError('Pass either an id or --last.')
    const count = call.flags.last ?? 1
    const entries = await readEntries(call, '')
    const selected = (
      id === undefined ? listEntriesInEffect(entries) : entries.filter((entry) => String(entry.id) === id)
    ).slice(0, count)
    if (selected.length < count) {
      const found = selected.length === 0 ? 'no change' : `only ${countOf(selected.length, 'change')}`
      throw new AppError(
        'not-found',
        `The latest ${MAX_ACTIVITY_ENTRIES} entries of ${call.connection.name} contain ${id === undefined ? `${found} to undo` : `no entry ${id}`}.`,
      )
    }
    const changes = selected.flatMap((entry) => {
      const name = `Entry ${entry.id} (${entry.action} ${entry.objectName})`
      if (entry.undoneBy !== null) throw new AppError('invalid-input', `${name} is already undone.`)
      if (entry.doubt === 'open')
        throw new AppError('outcome-unknown', `${name} cannot be undone yet. ${entry.error}`)
      if (entry.undo === null) call.terminal.note(`${name} cannot be undone.`)
      return entry.undo ?? []
    })
    if (changes.length === 0)
      throw new AppError('invalid-input', 'To undo another change, pass its id from loupe activity.')
    const exitCode = await applyChanges(call, changes, { isUndo: true, isForced: call.flags.force })
    return changes.length < count ? EXIT_CODES.failed : exitCode
  },
})

/** Decides unknown outcomes first, because a command has no background work that would. */
async function readEntries(context: ClusterContext, search: string) {
  const entries = await readLog(context, search)
  if (entries.every(({ doubt }) => doubt !== 'open')) return entries
  await context.client.changes.settle({ connectionId: context.connectionId }, context.options)
  return readLog(context, search)
}

async function readLog({ client, connectionId, options }: ClusterContext, search: string) {
  for await (const { entries } of client.activity.watch(
    // In the flag, a star is a plain character, as in User:*.
    { connectionId, search: search.replaceAll('*', '\\*'), show: 'all', sinceMs: null },
    options,
  ))
    return entries
  return []
}
