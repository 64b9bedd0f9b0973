/** `loupe activity` and `loupe undo` */
import { type ActivityEntry, MAX_ACTIVITY_ENTRIES } from '#contract/activity'
import { AppError } from '#contract/errors'
import { changeCommand, readCommand } from '../command.ts'
import { applyChanges } from '../confirm-plan.ts'
import { integerFlag, textFlag } from '../flags.ts'
import { printRows } from '../output.ts'
import type { ClusterContext } from '../read-cluster.ts'

const DEFAULT_ENTRY_COUNT = 20

export const activity = readCommand({
  usage: 'activity',
  summary: 'list the changes that Loupe has made to a cluster, newest first',
  examples: ['activity', 'activity --search orders --limit 100'],
  flags: {
    search: textFlag('WORDS', 'only the entries that contain these words'),
    limit: integerFlag(`the number of entries (default: ${DEFAULT_ENTRY_COUNT})`, {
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
  summary: 'undo the latest change, or the one with this id in loupe activity',
  examples: ['undo', 'undo 42 --connection Staging'],
  flags: {},
  run: async (call) => {
    const [id] = call.args
    const entries = await readEntries(call, '')
    const undoIds = new Set(entries.map(({ undoneBy }) => undoneBy?.id))
    // Skipping the undos themselves lets repeated calls go back step by step.
    const isInEffect = (entry: ActivityEntry) =>
      entry.undoneBy === null && !undoIds.has(entry.id) && (entry.error === null || entry.undo !== null)
    const entry = entries.find((candidate) =>
      id === undefined ? isInEffect(candidate) : String(candidate.id) === id,
    )
    if (entry === undefined)
      throw new AppError(
        'not-found',
        `The latest ${MAX_ACTIVITY_ENTRIES} entries of ${call.connection.name} contain no ${id === undefined ? 'change to undo' : `entry ${id}`}.`,
      )
    const name = `Entry ${entry.id} (${entry.action} ${entry.objectName})`
    if (entry.undoneBy !== null) throw new AppError('invalid-input', `${name} is already undone.`)
    if (entry.undo === null)
      throw new AppError(
        'invalid-input',
        `${name} cannot be undone. To undo another change, pass its id from loupe activity.`,
      )
    return applyChanges(call, [entry.undo])
  },
})

async function readEntries({ client, connectionId, options }: ClusterContext, search: string) {
  for await (const { entries } of client.activity.watch(
    { connectionId, search, show: 'all', sinceMs: null },
    options,
  ))
    return entries
  return []
}
