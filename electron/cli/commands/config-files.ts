/** `loupe plan`, `loupe apply` and `loupe export-config` */

import path from 'node:path'
import { countOf } from '#broker/base'
import { MAX_ACTIVITY_ENTRIES } from '#contract/app/activity'
import { advice } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { getConfirmationText } from '#contract/kafka/changes'
import {
  type ConfigPlan,
  ObjectKind,
  type ObjectScope,
  PasswordChoice,
  parseScope,
} from '#contract/kafka/config-files'
import { OldOffsetsChoice } from '#contract/kafka/connect'
import { summarizeProblems } from '#logic/changes/change-results'
import { listConfigFiles } from '../../engines/config-files/index.ts'
import { UsageError } from '../../flags/options.ts'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { applySteps, type Step } from '../changes/apply-steps.ts'
import {
  confirmPlan,
  listClusterWideNotes,
  printPlan,
  settleWhilePlanning,
  toResultCells,
} from '../changes/confirm-plan.ts'
import { fillSecrets, savePasswords } from '../changes/fill-secrets.ts'
import { changeCommand, clusterCommand, readCommand } from '../command.ts'
import { choiceFlag, type Flag, listFlag, switchFlag, textFlag } from '../flags.ts'
import { printRows } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

const MAX_PRINTED_PROBLEMS = 100
const FIELDS = ['action', 'object', 'property', 'before', 'after', 'source'] as const

const CONNECT_FLAGS = {
  'connect-url': textFlag(
    'URL',
    "the Kafka Connect cluster (default: the connection's first Connect cluster)",
  ),
}
export const PASSWORD_FLAGS = {
  'new-passwords': textFlag(
    'FILE',
    'generate the missing passwords of new users, and append them to this file',
  ),
}
const PLAN_FLAGS = {
  prune: scopeFlag('delete the objects in this scope that no file defines'),
  passwords: choiceFlag(
    'what to do with a password in a Secret that cannot be compared',
    PasswordChoice.options,
    undefined,
  ),
  offsets: choiceFlag(
    'what new connectors do with the offsets of deleted ones',
    OldOffsetsChoice.options,
    undefined,
  ),
  ...CONNECT_FLAGS,
}

export const plan = readCommand({
  usage: 'plan <files...>',
  summary: 'show how a cluster differs from YAML files or folders',
  examples: ['plan kafka/', 'plan topics.yaml users.yaml --exit-code --connection Staging'],
  flags: { 'exit-code': switchFlag(`exit with ${EXIT_CODES.drift} if there is a difference`), ...PLAN_FLAGS },
  run: async (call) => {
    const { steps, manualSteps } = await readPlan(call)
    if (steps.length > 0 || call.flags.format !== 'table')
      await printPlan(call, { rows: steps.map(toRow), previews: steps.map(({ preview }) => preview) }, FIELDS)
    return call.flags['exit-code'] && steps.length + manualSteps.length > 0 ? EXIT_CODES.drift : 0
  },
})

export const apply = changeCommand({
  usage: 'apply <files...>',
  summary: 'make a cluster match YAML files or folders',
  examples: ['apply kafka/', "apply kafka/ --prune 'topic:orders.*' --yes"],
  flags: {
    ...PASSWORD_FLAGS,
    ...PLAN_FLAGS,
  },
  run: async (call) => confirmAndApply(call, (await settleWhilePlanning(call, readPlan(call))).steps),
})

export const exportConfig = clusterCommand({
  usage: 'export-config',
  summary: 'print the configuration of a cluster as YAML, without passwords',
  examples: ['export-config > kafka.yaml', "export-config --only 'topic:orders.*' --only 'user:*'"],
  flags: { only: scopeFlag('export only this scope'), ...CONNECT_FLAGS },
  run: async ({ client, connectionId, flags, options, terminal }) => {
    const input = { connectionId, connectUrl: flags['connect-url'], scopes: flags.only }
    const { text, caveats } = await client.configFiles.export(input, options)
    await terminal.print(text)
    terminal.report(caveats)
    if (text === '') terminal.note('There is nothing to export.')
  },
})

export function scopeFlag(description: string): Flag<ObjectScope[]> {
  return {
    ...listFlag('KIND:PATTERN', `${description}, such as 'topic:orders.*'`),
    parse: (texts, name) =>
      texts.map((text) => {
        const scope = parseScope(text)
        if (scope !== null) return scope
        throw new UsageError(
          `--${name} needs a scope such as 'topic:orders.*', not "${text}". The kinds are ${ObjectKind.options.join(', ')}.`,
        )
      }),
  }
}

async function readPlan(call: ClusterCall<typeof PLAN_FLAGS>): Promise<ConfigPlan> {
  const { client, connectionId, flags, terminal } = call
  const files = []
  for (const name of await listConfigFiles(call.args))
    files.push({ name: name === '-' ? 'stdin' : name, text: await readUserFile(name, terminal) })
  const paths = call.args.filter((name) => name !== '-').map((name) => path.resolve(name))
  const input = { connectionId, connectUrl: flags['connect-url'], files, paths, prune: flags.prune }
  const { passwords, offsets } = flags
  const result = await client.configFiles.plan({ ...input, passwords, offsets }, call.options)
  terminal.report(result.caveats)
  for (const step of result.manualSteps) terminal.note(step)
  terminal.report(listCaveats(result.steps))
  refuseProblems(call, result.problems)
  if (result.steps.length + result.manualSteps.length === 0)
    terminal.note(`No changes: ${call.connection.name} matches the files.`)
  return result
}

export function refuseProblems(
  { terminal }: Pick<ClusterCall, 'terminal'>,
  problems: readonly string[],
): void {
  for (const problem of problems.slice(0, MAX_PRINTED_PROBLEMS)) terminal.note(problem)
  if (problems.length > 0)
    throw new AppError('invalid-input', `${countOf(problems.length, 'problem')}. Nothing was changed.`)
}

function listCaveats(steps: readonly Step[]) {
  return [...listNotes(steps).map((note) => advice(note)), ...steps.flatMap(({ preview }) => preview.caveats)]
}

function toRow({ preview: { action, objectName, property, before, after }, source }: Step) {
  return { action, object: objectName, property, before, after, source }
}

/** The table lacks the configs of a new topic, and what cannot be undone. */
function listNotes(steps: readonly Step[]): string[] {
  const notes = steps
    .filter(({ change, preview }) => preview.isPermanent || change.type === 'createTopic')
    .map(({ preview }) => `${preview.objectName}: ${preview.consequence}`)
  return [...new Set(notes), ...listClusterWideNotes(steps.map(({ preview }) => preview))]
}

/** Returns the exit code. */
export async function confirmAndApply(
  call: ChangeCall<typeof PASSWORD_FLAGS>,
  plannedSteps: Step[],
): Promise<number | void> {
  const { flags, terminal, connection } = call
  const passwordFile = flags['new-passwords']
  const { steps, generated, problems } = fillSecrets(plannedSteps, passwordFile !== undefined)
  if (steps.length === 0) return flags.format === 'table' ? 0 : printRows(call, FIELDS, [])
  if (!flags['dry-run']) refuseProblems(call, problems)
  const objectName = getConfirmationText(
    steps.map(({ change }) => change),
    connection.name,
  )
  if (
    (await confirmPlan(call, {
      rows: steps.map(toRow),
      previews: steps.map(({ preview }) => preview),
      caveats: listCaveats(steps),
      objectName,
    })) === null
  )
    return 0
  if (passwordFile !== undefined && generated.size > 0) savePasswords(passwordFile, generated)
  const results = await terminal.withoutInterruption(() => applySteps(call, steps))
  const rows = steps.map((step, index) => ({
    ...toRow(step),
    ...toResultCells(step.preview),
    result: results[index]?.state ?? 'skipped',
    error: results[index]?.error ?? null,
  }))
  await printRows(call, ['action', 'object', 'property', 'source', 'result', 'error'], rows)
  const summary = summarizeProblems(rows.map(({ result }) => ({ state: result })))
  if (summary === null) return 0
  const doneCount = rows.filter(({ result }) => result === 'done').length
  const canUndo =
    doneCount > 0 &&
    results.length <= MAX_ACTIVITY_ENTRIES &&
    results.every(({ state }) => state !== 'unknown')
  const undoAdvice = canUndo ? `, or revert with loupe undo --last ${doneCount} on the same connection` : ''
  terminal.note(`${summary} Apply again to continue${undoAdvice}.`)
  return EXIT_CODES.failed
}
