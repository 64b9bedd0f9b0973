/** `loupe schemas check` for several files or a folder. */
import fs from 'node:fs'
import path from 'node:path'
import { AppError } from '#contract/errors'
import { MAX_CHECKED_FILES, type SchemaFile, type SchemaType } from '#contract/kafka/schemas'
import { UsageError } from '../../flags/options.ts'
import type { ClusterCall } from '../call.ts'
import { describeCheck, guessSchemaType } from '../read-cluster.ts'
import { type OutputCall, printRows, reportFailures } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'

type CheckCall = Pick<ClusterCall, 'args' | 'client' | 'connectionId' | 'options'> &
  OutputCall & {
    readonly flags: { readonly type: SchemaType | undefined; readonly reference: readonly unknown[] }
  }

const SCHEMA_EXTENSION = /\.(proto|avsc|json)$/i
/** Distinguishes a schema from the other JSON files of a folder. */
const SCHEMA_IN_JSON =
  /"\$schema"\s*:\s*"https?:\/\/json-schema\.org|"type"\s*:\s*"(object|record|enum)"|"(\$defs|allOf|anyOf|oneOf)"\s*:/

const statOf = (file: string) => (fs.existsSync(file) ? fs.statSync(file) : undefined)

/** True for the form `SUBJECT FILE`. A subject can have the name of a folder or a file, as imported `.proto` files usually do. */
export async function isSubjectAndFile({
  args,
  flags,
  client,
  connectionId,
  options,
  terminal,
}: CheckCall): Promise<boolean> {
  const [first = '', second = ''] = args
  if (args.length !== 2 || statOf(second)?.isDirectory()) return false
  if (args.some((argument) => parseArgument(argument).subject !== undefined)) return false
  const [firstName, secondName] = [path.basename(first), path.basename(second)]
  const areFiles = args.every((file) => SCHEMA_EXTENSION.test(file) && statOf(file)?.isFile())
  if (!areFiles || firstName === secondName || flags.reference.length > 0) return true
  const imports = async (file: string, name: string) =>
    (await readUserFile(file, terminal))
      .split('\n')
      .some((line) => /^\s*import\b|"\$ref"/.test(line) && line.includes(name))
  if ((await imports(first, secondName)) || (await imports(second, firstName))) return false
  return (await client.schemas.list({ connectionId, withDeleted: false }, options)).subjects.includes(first)
}

export async function checkSchemaFiles(call: CheckCall): Promise<number> {
  const { client, connectionId, options, flags, terminal } = call
  if (flags.reference.length > 0) throw new UsageError('--reference applies only to the form SUBJECT FILE.')
  const results = await client.schemas.checkFiles({ connectionId, files: await readFiles(call) }, options)
  const rows = results.map(({ path: filePath, subject, check }) => {
    const file = path.relative('.', filePath)
    if (check.type === 'invalid') {
      const problems = [
        { version: null, line: check.position?.line ?? null, problem: check.message, fix: null },
      ]
      return {
        file,
        subject,
        result: 'invalid',
        compatibility: null,
        isCompatible: false,
        decidedBy: 'loupe',
        problems,
        warnings: [],
      }
    }
    const { facts, problems, warnings, changes } = describeCheck(subject ?? '', check, {
      listsEveryField: true,
    })
    const flaws = (check.caveats ?? []).filter(({ code }) => code === 'risk').map(({ message }) => message)
    const isUnmatched = check.objections.some(({ isAboutSubject }) => isAboutSubject)
    if (facts.isNewSubject && !isUnmatched)
      flaws.push(
        subject === null
          ? 'The file has no subject yet, so it was checked as a part of the files that import it.'
          : `The subject ${subject} is new, so the file was only validated.`,
      )
    return {
      file,
      ...facts,
      subject,
      result: isUnmatched ? 'unmatched' : toResult(facts),
      problems,
      changes,
      warnings: [...warnings, ...flaws.filter((flaw) => !problems.some(({ problem }) => problem === flaw))],
    }
  })
  if (flags.format === 'json') await terminal.print(`${JSON.stringify(rows, null, 2)}\n`)
  else await printRows(call, ['file', 'subject', 'result', 'compatibility', 'decidedBy'], rows)
  for (const { file, warnings } of rows)
    for (const warning of warnings) terminal.note(`Warning: ${file}: ${warning}`)
  return reportFailures(
    call,
    rows.flatMap(({ file, subject, isCompatible, problems }) => {
      if (isCompatible) return []
      const toText = (line: number | null, text: string) =>
        `${file}${line === null ? '' : `:${line}`}${subject === null ? '' : ` (${subject})`}: ${text}`
      if (problems.length > 0)
        return problems.map(({ line, problem, fix }) =>
          toText(line, fix === null ? problem : `${problem} ${fix}.`),
        )
      return toText(
        null,
        isCompatible === null
          ? 'The schema is not checked, because this login may not read the compatibility level.'
          : 'The registry refuses the schema.',
      )
    }),
  )
}

function toResult({
  isCompatible,
  isNewSubject,
  sameAsVersion,
}: ReturnType<typeof describeCheck>['facts']): string {
  if (isCompatible === null) return 'unknown'
  if (!isCompatible) return 'incompatible'
  if (isNewSubject) return 'new'
  return sameAsVersion === null ? 'compatible' : 'registered'
}

/** An argument is a path, or `SUBJECT=FILE`. */
function parseArgument(argument: string): { readonly file: string; readonly subject?: string } {
  const index = argument.indexOf('=')
  const file = argument.slice(index + 1)
  return index > 0 && !statOf(argument) && statOf(file)?.isFile()
    ? { file, subject: argument.slice(0, index) }
    : { file: argument }
}

async function readFiles({ args, flags, terminal }: CheckCall): Promise<SchemaFile[]> {
  const files = new Map<string, SchemaFile>()
  for (const { file: given, subject } of args.map(parseArgument)) {
    const stats = statOf(given)
    if (stats === undefined)
      throw new UsageError(`${given} is no file or folder. To check against a subject, write SUBJECT FILE.`)
    const isFolder = stats.isDirectory()
    for (const file of isFolder ? listSchemaFiles(given) : [given]) {
      const text = await readUserFile(file, terminal)
      if (isFolder && /(?<![.-]schema)\.json$/i.test(file) && !SCHEMA_IN_JSON.test(text)) continue
      const type = flags.type ?? (/\.avsc$/i.test(file) ? 'AVRO' : guessSchemaType(text))
      const absolutePath = path.resolve(file).replaceAll(path.sep, '/')
      files.set(JSON.stringify([absolutePath, subject]), {
        path: absolutePath,
        type,
        text,
        ...(subject && { subject }),
      })
      if (files.size > MAX_CHECKED_FILES)
        throw new AppError('invalid-input', `Loupe checks at most ${MAX_CHECKED_FILES} files together.`)
    }
  }
  if (files.size === 0)
    throw new AppError(
      'invalid-input',
      `There is no .proto, .avsc or JSON Schema file in ${args.join(', ')}.`,
    )
  // `SUBJECT=FILE` also decides for a file that a given folder contains.
  const assignedPaths = new Set([...files.values()].flatMap((file) => (file.subject ? file.path : [])))
  return [...files.values()].filter((file) => file.subject !== undefined || !assignedPaths.has(file.path))
}

function* listSchemaFiles(folder: string): Generator<string> {
  for (const entry of fs
    .readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue
    if (entry.isDirectory()) yield* listSchemaFiles(path.join(folder, entry.name))
    else if (SCHEMA_EXTENSION.test(entry.name)) yield path.join(folder, entry.name)
  }
}
