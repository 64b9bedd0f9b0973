/** `loupe plan`, `loupe apply` and `loupe export-config` */
import { type ChangeResult, getConfirmationText, MAX_CHANGES } from '#contract/changes'
import { type ConfigPlan, ObjectKind, type ObjectScope } from '#contract/config-files'
import { AppError } from '#contract/errors'
import { UsageError } from '../../options.ts'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { changeCommand, clusterCommand, readCommand } from '../command.ts'
import { confirmPlan } from '../confirm-plan.ts'
import { fillSecrets, savePasswords } from '../fill-secrets.ts'
import { type Flag, listFlag, parseChoice, switchFlag, textFlag } from '../flags.ts'
import { countText, printRows } from '../output.ts'
import { readConfigFiles } from '../read-config-files.ts'
import { EXIT_CODES } from '../terminal.ts'

type Step = ConfigPlan['steps'][number]

const MAX_PRINTED_PROBLEMS = 100
const FIELDS = ['action', 'object', 'property', 'before', 'after', 'source'] as const

const CONNECT_FLAGS = {
  'connect-url': textFlag('URL', 'the Kafka Connect cluster (default: the first of the connection)'),
}
const PLAN_FLAGS = {
  prune: scopeFlag('delete the objects in this scope that no file defines'),
  ...CONNECT_FLAGS,
}

export const plan = readCommand({
  usage: 'plan <files...>',
  summary: 'show how a cluster differs from YAML files or folders',
  examples: ['plan kafka/', 'plan topics.yaml users.yaml --exit-code --connection Staging'],
  flags: { 'exit-code': switchFlag(`exit with ${EXIT_CODES.drift} if there is a difference`), ...PLAN_FLAGS },
  run: async (call) => {
    const { steps, manualSteps } = await readPlan(call)
    if (steps.length > 0 || call.flags.format !== 'table') await printRows(call, FIELDS, steps.map(toRow))
    for (const note of listNotes(steps)) call.terminal.note(note)
    return call.flags['exit-code'] && steps.length + manualSteps.length > 0 ? EXIT_CODES.drift : 0
  },
})

export const apply = changeCommand({
  usage: 'apply <files...>',
  summary: 'make a cluster match YAML files or folders',
  examples: ['apply kafka/', "apply kafka/ --prune 'topic:orders.*' --yes"],
  flags: {
    'new-passwords': textFlag(
      'FILE',
      'generate the missing passwords of new users, and append them to this file',
    ),
    ...PLAN_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal, connection } = call
    const passwordFile = flags['new-passwords']
    const { steps, generated, problems } = fillSecrets(
      (await readPlan(call)).steps,
      passwordFile !== undefined,
    )
    if (steps.length === 0) return flags.format === 'table' ? 0 : printRows(call, FIELDS, [])
    if (!flags['dry-run']) refuseProblems(call, problems)
    const objectName = getConfirmationText(
      steps.map(({ change }) => change),
      connection.name,
    )
    if ((await confirmPlan(call, { rows: steps.map(toRow), notes: listNotes(steps), objectName })) === null)
      return 0
    if (passwordFile !== undefined && generated.size > 0) savePasswords(passwordFile, generated)
    const results = await terminal.withoutInterruption(() => applySteps(call, steps))
    const rows = steps.map((step, index) => ({
      ...toRow(step),
      result: results[index]?.state ?? 'skipped',
      error: results[index]?.error ?? null,
    }))
    await printRows(call, ['action', 'object', 'property', 'source', 'result', 'error'], rows)
    const failedCount = rows.filter(({ result }) => result !== 'done').length
    if (failedCount === 0) return 0
    terminal.note(
      `${failedCount} of ${rows.length} changes were not applied. Apply again to continue, or go back with loupe undo.`,
    )
    return EXIT_CODES.failed
  },
})

export const exportConfig = clusterCommand({
  usage: 'export-config',
  summary: 'print the topics, schemas, users and connectors as YAML, without passwords',
  examples: ['export-config > kafka.yaml', "export-config --only 'topic:orders.*' --only 'user:*'"],
  flags: { only: scopeFlag('export only this scope'), ...CONNECT_FLAGS },
  run: async ({ client, connectionId, flags, options, terminal }) => {
    const input = { connectionId, connectUrl: flags['connect-url'], scopes: flags.only }
    const { text, warnings } = await client.configFiles.export(input, options)
    await terminal.print(text)
    for (const warning of text === '' ? [...warnings, 'There is nothing to export.'] : warnings)
      terminal.note(warning)
  },
})

function scopeFlag(description: string): Flag<ObjectScope[]> {
  return {
    ...listFlag('KIND:PATTERN', `${description}, such as 'topic:orders.*'`),
    parse: (texts, name) =>
      texts.map((text) => {
        const [, kind, pattern = ''] = /^(\w+?)s?:(.+)$/.exec(text) ?? []
        if (kind === undefined)
          throw new UsageError(`--${name} needs a scope such as 'topic:orders.*', not "${text}".`)
        return { kind: parseChoice(kind, ObjectKind.options, `The kind in --${name}`), pattern }
      }),
  }
}

async function readPlan(call: ClusterCall<typeof PLAN_FLAGS>): Promise<ConfigPlan> {
  const { client, connectionId, flags, terminal } = call
  const files = await readConfigFiles(call.args, terminal)
  const input = { connectionId, connectUrl: flags['connect-url'], files, prune: flags.prune }
  const result = await client.configFiles.plan(input, call.options)
  for (const note of [...result.warnings, ...result.manualSteps]) terminal.note(note)
  refuseProblems(call, result.problems)
  if (result.steps.length + result.manualSteps.length === 0)
    terminal.note(`No changes: ${call.connection.name} matches the files.`)
  return result
}

function refuseProblems({ terminal }: Pick<ClusterCall, 'terminal'>, problems: readonly string[]): void {
  for (const problem of problems.slice(0, MAX_PRINTED_PROBLEMS)) terminal.note(problem)
  if (problems.length > 0)
    throw new AppError('invalid-input', `${countText(problems.length, 'problem')}. Nothing was changed.`)
}

function toRow({ preview: { action, objectName, property, before, after }, source }: Step) {
  return { action, object: objectName, property, before, after, source }
}

/** The table lacks the configs of a new topic, and what cannot be undone. */
function listNotes(steps: readonly Step[]): string[] {
  return steps
    .filter(({ change, preview }) => preview.isPermanent || change.type === 'createTopic')
    .map(({ preview }) => `${preview.objectName}: ${preview.consequence}`)
}

/** Stops after a batch with a failure, so that nothing is deleted then. The user has confirmed all steps. */
async function applySteps(
  { client, connectionId, connection }: ChangeCall,
  steps: readonly Step[],
): Promise<ChangeResult[]> {
  const results: ChangeResult[] = []
  for (const batch of splitIntoBatches(steps)) {
    const changes = batch.map(({ change, preview }) => ({ change, expectedBefore: preview.before }))
    const confirmation = getConfirmationText(
      batch.map(({ change }) => change),
      connection.name,
    )
    results.push(...(await client.changes.apply({ connectionId, changes, confirmation })))
    if (results.some(({ state }) => state !== 'done')) break
  }
  return results
}

/** A batch is checked before any of it is applied. So a schema that depends on an earlier change starts a batch. */
function splitIntoBatches(steps: readonly Step[]): Step[][] {
  const batches: Step[][] = []
  for (const step of steps) {
    const { change } = step
    const batch = batches.at(-1)
    const isDependent =
      change.type === 'deleteSchema' ||
      (change.type === 'registerSchema' && change.schema.references.length > 0)
    const isFirstDeletion = isPruning(step) && !batch?.some(isPruning)
    if (batch === undefined || batch.length === MAX_CHANGES || isDependent || isFirstDeletion)
      batches.push([step])
    else batch.push(step)
  }
  return batches
}

function isPruning({ source }: Step): boolean {
  return source === 'prune'
}
