/** The steps of every change: show the plan, get the user's consent, apply it, and report each result. */

import { countOf } from '#broker/base'
import { advice, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { type ChangePreview, type ClusterChange, getConfirmationText } from '#contract/kafka/changes'
import { toReviewedChange } from '#logic/changes/change-batches'
import { summarizeProblems } from '#logic/changes/change-results'
import type { ChangeCall } from '../call.ts'
import { formatTable, MAX_PLAN_CELL_LINES, type OutputCall, printRows, type Row } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

export interface Plan {
  /** All rows have the same fields. */
  readonly rows: readonly Row[]
  /** The preview of each row. */
  readonly previews?: readonly ChangePreview[]
  /** Consequences that the user should read before answering. */
  readonly notes?: readonly string[]
  readonly caveats?: readonly Caveat[]
  /** What the user types if the connection requires it. It must equal the `objectName` of the mutation's label. */
  readonly objectName: string
  /** True if a person at a terminal is not asked, unless the connection is protected. */
  readonly isRoutine?: boolean
}

type PlanCall = Pick<ChangeCall, 'flags' | 'terminal' | 'connection'>

/**
 * Shows the plan. Returns the confirmation to pass to the mutation, or null after a dry run.
 * @throws AppError with code `read-only` or `confirmation-required`.
 */
export async function confirmPlan(call: PlanCall, plan: Plan): Promise<string | null> {
  const { flags, terminal, connection } = call
  await showPlan(call, plan)
  if (flags['dry-run']) return null
  const refusal = (reason: string) => new AppError('confirmation-required', `Nothing was changed. ${reason}`)
  const { name, guard } = connection
  if (guard === 'readOnly')
    throw new AppError('read-only', `Nothing was changed, because ${name} is read-only.`)
  const isTyped = guard === 'typed' || flags.confirm !== undefined
  if (isTyped) {
    const { objectName } = plan
    const answer =
      flags.confirm ??
      (terminal.canAsk ? await terminal.ask(`To change ${name}, type ${objectName}: `) : null)
    if (answer !== objectName)
      throw refusal(`To confirm the change to ${name}, pass --confirm "${objectName}".`)
    return answer
  }
  if (flags.yes || (plan.isRoutine === true && guard === 'open' && terminal.isWatched)) return 'yes'
  if (!terminal.canAsk)
    throw refusal('Cannot ask for confirmation without a terminal. Pass --yes to apply the plan.')
  if (!/^y(es)?$/i.test(await terminal.ask(`Apply this to ${name}? [y/N] `)))
    throw refusal('You did not confirm.')
  return 'yes'
}

/** In a dry run, the plan is the result and goes to stdout. */
async function showPlan(
  call: PlanCall,
  { rows, previews, notes = [], caveats = [] }: Omit<Plan, 'objectName'>,
): Promise<void> {
  const { flags, terminal, connection } = call
  const plan = { rows, ...(previews && { previews }) }
  if (flags['dry-run']) await printPlan(call, plan)
  else terminal.printToStderr(`Plan for ${connection.name}:\n${await formatPlan(plan)}`)
  terminal.report([...notes.map((note) => advice(note)), ...caveats])
  if (flags['dry-run']) terminal.note('This is a dry run. Nothing was changed.')
}

type PlanRows = Pick<Plan, 'rows' | 'previews'>

/** Prints a plan as the result of a command. */
export async function printPlan(
  call: OutputCall,
  plan: PlanRows,
  fields: readonly string[] = Object.keys(plan.rows[0] ?? {}),
): Promise<void> {
  if (call.flags.format === 'table') await call.terminal.print(await formatPlan(plan))
  else await printRows(call, fields, listLines(plan, { repeatsRow: true }))
}

/** Returns a plan as a table in which no name or reason is cut. */
export function formatPlan(plan: PlanRows): Promise<string> {
  return formatTable(
    Object.keys(plan.rows[0] ?? {}),
    listLines(plan, { repeatsRow: false }),
    MAX_PLAN_CELL_LINES,
  )
}

/** A change gets one row for each of its lines, such as the settings of a connector. */
function listLines(
  { rows, previews = [] }: PlanRows,
  { repeatsRow }: { readonly repeatsRow: boolean },
): Row[] {
  const blankRow = Object.fromEntries(Object.keys(rows[0] ?? {}).map((field) => [field, '']))
  return rows.flatMap<Row>(
    (row, index) =>
      previews[index]?.lines?.map((line, position) => ({
        ...(repeatsRow || position === 0 ? row : blankRow),
        ...line,
      })) ?? row,
  )
}

/** The result of a change with many lines does not repeat them. */
export function toResultCells({
  lines,
  property,
}: Partial<Pick<ChangePreview, 'lines' | 'property'>> = {}): Row {
  if (lines === undefined) return {}
  const [line] = lines
  // The first line of a schema has its version, and the others have its fields.
  return line !== undefined && (lines.length === 1 || line.property === 'schema')
    ? line
    : { after: countOf(lines.length, property === 'offsets' ? 'topic' : 'setting') }
}

/**
 * Waits for a plan, and meanwhile settles the activity log. `changes.apply` must do that before it sends anything, and it
 * takes as long as several round trips, because it loads the database and writes the entries of earlier commands.
 */
export async function settleWhilePlanning<Result>(
  { client, connectionId, flags, options }: ChangeCall,
  whenPlanned: Promise<Result>,
): Promise<Result> {
  // After a failure, `changes.apply` tries again.
  await Promise.allSettled([
    whenPlanned,
    flags['dry-run'] || client.changes.settle({ connectionId }, options),
  ])
  return whenPlanned
}

/** Returns what the changes would do. */
export function previewChanges(
  call: ChangeCall,
  changes: readonly ClusterChange[],
): Promise<ChangePreview[]> {
  const { client, connectionId, options } = call
  return settleWhilePlanning(call, client.changes.preview({ connectionId, changes: [...changes] }, options))
}

interface ApplyOptions {
  readonly isUndo?: boolean
  readonly isForced?: boolean
  /** The result of `previewChanges` for the same changes, if the command has just called it. */
  readonly previews?: readonly ChangePreview[] | undefined
}

/** Previews, confirms and applies changes. If the preview finds a problem, none is applied. Returns the exit code. */
export async function applyChanges(
  call: ChangeCall,
  changes: readonly ClusterChange[],
  { isUndo = false, isForced = false, previews: givenPreviews }: ApplyOptions = {},
): Promise<number> {
  const { client, connectionId, terminal } = call
  const previews = givenPreviews ?? (await previewChanges(call, changes))
  const problems = previews.flatMap(({ problem, conflict }) =>
    isForced && conflict !== undefined ? [] : (problem ?? []),
  )
  const conflicts = previews.flatMap(({ conflict }) => conflict ?? [])
  const forceHint = isUndo && !isForced && conflicts.length > 0 ? ' To undo it anyway, pass --force.' : ''
  const caveats = previews.flatMap((preview) => preview.caveats)
  if (problems.length > 0) {
    terminal.report(caveats.filter(({ effect }) => effect !== 'advice'))
    throw new AppError(
      'invalid-input',
      `${[...new Set(problems)].join(' ')} Nothing was changed.${forceHint}`,
    )
  }
  const { rows, notes } = toPlan(previews)
  const confirmation = await confirmPlan(call, {
    rows,
    previews,
    notes: [...conflicts, ...notes],
    caveats,
    objectName: getConfirmationText(changes, call.connection.name),
  })
  if (confirmation === null) return 0
  const checkedChanges = changes.map((change, index) => toReviewedChange(change, previews[index]))
  const results = await terminal.withoutInterruption(() =>
    client.changes.apply({ connectionId, changes: checkedChanges, isUndo, confirmation }),
  )
  const resultRows = rows.map((row, index) => ({
    ...row,
    ...toResultCells(previews[index]),
    result: results[index]?.state ?? null,
    error: results[index]?.error ?? null,
  }))
  await printRows(call, ['action', 'object', 'property', 'after', 'result', 'error'], resultRows)
  const summary = summarizeProblems(results)
  if (summary === null) return 0
  terminal.note(`${summary} ${results.find(({ state }) => state !== 'done')?.error}`)
  await showNewPlan(
    call,
    changes.filter((_, index) => results[index]?.isOutdated),
  )
  return EXIT_CODES.failed
}

/** Shows what the changes would do now, because their objects have changed since the user saw the plan. */
async function showNewPlan(call: ChangeCall, changes: ClusterChange[]): Promise<void> {
  const { client, connectionId, terminal } = call
  if (changes.length === 0) return
  const previews = await client.changes.preview({ connectionId, changes }, call.options)
  const { rows, notes } = toPlan(previews)
  terminal.printToStderr(`The plan is now:\n${await formatPlan({ rows, previews })}`)
  for (const note of new Set(notes)) terminal.note(note)
}

function toPlan(previews: readonly ChangePreview[]) {
  return {
    rows: previews.map(({ action, objectName, property, before, after }) => ({
      action,
      object: objectName,
      property,
      before,
      after,
    })),
    notes: [
      ...previews
        .map(
          ({ consequence, isPermanent }) => `${consequence}${isPermanent ? ' This cannot be undone.' : ''}`,
        )
        .filter(Boolean),
      ...listClusterWideNotes(previews),
    ],
  }
}

/** Repeats each cluster-wide change below the table, with what it affects. */
export function listClusterWideNotes(previews: readonly ChangePreview[]): string[] {
  return previews.flatMap(({ objectName, property, before, after, affects }) =>
    affects === undefined
      ? []
      : `Cluster-wide: ${property} of ${objectName} changes from ${before ?? 'none'} to ${after ?? 'none'}. It affects ${affects}.`,
  )
}
