/** `loupe schemas` */

import { isDeepStrictEqual } from 'node:util'
import { AppError } from '#contract/errors'
import { CompatibilityLevel, type FieldChange, SchemaType } from '#contract/kafka/schemas'
import { UsageError } from '../../flags/options.ts'
import type { Call } from '../call.ts'
import { applyChanges, previewChanges } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { choiceFlag, integerFlag, pairsFlag, parseChoice, switchFlag } from '../flags.ts'
import { checkSchema, getSchema, guessSchemaType, listSubjects } from '../read-cluster.ts'
import { printObject, printRows, reportFailures } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'
import { checkSchemaFiles, isSubjectAndFile } from './check-schema-files.ts'

const VERSION_LIMITS = { min: 1, max: 2_147_483_647 }

const DRAFT_FLAGS = {
  type: choiceFlag('the format, if Loupe does not detect it', SchemaType.options, undefined),
  reference: {
    ...pairsFlag('a schema that this one imports; VERSION can be latest'),
    placeholder: 'NAME=SUBJECT:VERSION',
  },
}

const list = readCommand({
  usage: 'list',
  summary: 'list the subjects with their latest versions',
  examples: ['schemas list', 'schemas list --schema-registry http://localhost:8081'],
  flags: {},
  needsBrokers: false,
  run: async (call) => {
    const { subjects, caveats } = await listSubjects(call)
    await printRows(call, ['subject', 'type', 'version', 'id', 'compatibility'], subjects)
    call.terminal.report(caveats)
  },
})

const get = readCommand({
  usage: 'get <subject>',
  summary: 'print a schema; with --format json, also its id and references',
  examples: ['schemas get orders-value > order.avsc', 'schemas get orders-value --version 1 --format json'],
  flags: { version: integerFlag('the version (default: the latest)', VERSION_LIMITS) },
  needsBrokers: false,
  run: async (call) => {
    const { references, ...facts } = await getSchema(call, call.args[0] ?? '', call.flags.version)
    if (call.flags.format !== 'table')
      return printObject(call, facts, call.flags.format === 'json' ? { references } : {})
    return call.terminal.print(`${facts.schema.trimEnd()}\n`)
  },
})

const check = readCommand({
  usage: 'check <files...>',
  summary:
    'check SUBJECT FILE, or files and folders that import each other; the exit code is 1 if a schema is incompatible, misreads stored values, or has no subject',
  examples: [
    'schemas check orders-value order.avsc',
    'schemas check proto/',
    'schemas check orders-value=order.proto money.proto',
  ],
  flags: DRAFT_FLAGS,
  needsBrokers: false,
  run: async (call) => {
    if (!(await isSubjectAndFile(call))) return checkSchemaFiles(call)
    const { facts, warnings, isObjected, ...lists } = await checkSchema(call, await readDraft(call), {
      listsEveryField: call.flags.format !== 'table',
    })
    if (call.flags.format === 'table') lists.changes = foldDocChanges(lists.changes)
    const { isNewSubject, ...columns } = facts
    const table =
      isNewSubject && facts.isCompatible !== false ? { ...columns, isCompatible: 'new subject' } : columns
    await printObject(call, { json: { ...facts, warnings }, table, csv: columns }[call.flags.format], lists)
    noteWarnings(call, warnings)
    const { isCompatible, compatibility: level } = facts
    if (isCompatible === null)
      return reportFailures(call, [
        'The schema is not checked: the registry tells this login neither its verdict nor the compatibility level.',
      ])
    if (isObjected)
      return reportFailures(call, ['The registry may accept the schema, but it does not pass the check.'])
    const refusal =
      level === null || level === 'NONE'
        ? 'The registry refuses the schema.'
        : `The schema is not ${level} compatible.`
    return reportFailures(call, isCompatible ? [] : [refusal])
  },
})

const register = changeCommand({
  usage: 'register <subject> <file>',
  summary: 'add a version to a subject',
  examples: [
    'schemas register orders-value order.avsc',
    'schemas register orders-value order.proto --reference money.proto=money:1',
  ],
  flags: DRAFT_FLAGS,
  run: async (call) => {
    const draft = await readDraft(call)
    const { subject, schema } = draft
    const change = { type: 'registerSchema', subject, schema } as const
    // The preview is valid unless the check finds further references.
    const [whenChecked, whenPreviewed] = [checkSchema(call, draft), previewChanges(call, [change])]
    await Promise.allSettled([whenChecked, whenPreviewed])
    const { facts, references = schema.references } = await whenChecked
    const { sameAsVersion } = facts
    if (sameAsVersion !== null)
      return call.terminal.note(
        `Nothing to do: the schema is already version ${sameAsVersion} of ${subject}.`,
      )
    const previews = isDeepStrictEqual(references, schema.references) ? await whenPreviewed : undefined
    return applyChanges(call, [{ ...change, schema: { ...schema, references } }], { previews })
  },
})

const compatibility = changeCommand({
  usage: 'compatibility <subject> <level>',
  summary: 'set the compatibility level of a subject; the level "default" removes it',
  examples: ['schemas compatibility orders-value FULL_TRANSITIVE'],
  flags: {},
  run: (call) => {
    const [subject = '', text = ''] = call.args
    const level = parseChoice(text, [...CompatibilityLevel.options, 'default'], 'The level')
    return applyChanges(call, [
      { type: 'schemaCompatibility', subject, level: level === 'default' ? null : level },
    ])
  },
})

const remove = changeCommand({
  usage: 'delete <subject>',
  summary: 'delete a subject or one version',
  examples: ['schemas delete orders-value --version 3'],
  flags: {
    version: integerFlag('the version (default: all)', VERSION_LIMITS),
    permanent: switchFlag(
      'permanently remove soft-deleted versions, so that consumers can no longer fetch them',
    ),
  },
  run: (call) => {
    const { version = null, permanent: isPermanent } = call.flags
    return applyChanges(call, [{ type: 'deleteSchema', subject: call.args[0] ?? '', version, isPermanent }])
  },
})

export const schemas: CommandGroup = {
  usage: 'schemas',
  summary: 'list, print, check, register and delete schemas',
  commands: [list, get, check, register, compatibility, remove],
}

async function readDraft({ args: [subject = '', file = ''], flags, terminal }: Call<typeof DRAFT_FLAGS>) {
  const given = flags.reference.map(([name, target]) => {
    const [, source, version] = /^(.+):([1-9]\d{0,8}|latest)$/.exec(target) ?? []
    if (source === undefined)
      throw new UsageError(`--reference must be NAME=SUBJECT:VERSION, not "${name}=${target}".`)
    return { name, subject: source, version: version === 'latest' ? null : Number(version) }
  })
  const references = given.flatMap(({ version, ...rest }) => (version === null ? [] : { ...rest, version }))
  const latestReferences = given.flatMap(({ version, ...rest }) => (version === null ? rest : []))
  const text = await readUserFile(file, terminal)
  if (text.trim() === '') throw new AppError('invalid-input', `${file} is empty.`)
  const type = flags.type ?? (/\.avsc$/i.test(file) ? 'AVRO' : guessSchemaType(text))
  return { subject, schema: { type, text, references }, latestReferences }
}

/** Changed doc texts affect no record, so they share one row. */
function foldDocChanges(changes: readonly FieldChange[]): FieldChange[] {
  const others = changes.filter(({ change }) => change !== 'doc')
  const docCount = changes.length - others.length
  return docCount < 2
    ? [...changes]
    : [...others, { path: `${docCount} fields`, change: 'doc', before: null, after: null }]
}

/** Unlike `reportFailures`, it leaves the exit code alone. */
function noteWarnings(
  { terminal }: Pick<Call<typeof DRAFT_FLAGS>, 'terminal'>,
  warnings: readonly string[],
): void {
  for (const warning of warnings) terminal.note(`Warning: ${warning}`)
}
