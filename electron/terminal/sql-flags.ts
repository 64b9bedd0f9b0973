/** Parses the command-line arguments of `npm run sql`. */
import { parseArgs } from 'node:util'
import { describeError } from '#broker/base/logger'
import { parseDataDirectoryOption, parseIntegerOption, UsageError } from '../options.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'

export const SQL_HELP = `Usage: npm run sql -- "SELECT ..." [flags]

  --connection NAME       a connection that is saved in the app (default: the local cluster)
  --bootstrap HOST:PORT   a cluster that uses neither TLS nor SASL
  --schema-registry URL   the Schema Registry to use with --bootstrap
  --format FORMAT         table (default), csv or json
  --header                adds a header row to csv output
  --spreadsheet           keeps text in csv output from running as a formula
  --param NAME=VALUE      the value of :NAME; can be repeated
  --newest                uses only the newest 10,000 records of each topic
  --memory MIB            memory for DuckDB (default: 1024)
  --timeout SECONDS       time limit, excluding the time to read topics (default: 120)
  --data-dir DIRECTORY    the data directory of the app

Queries can read files in the current directory. Notes and errors go to stderr.
If the app is running, the query runs in the app and uses its saved passwords and snapshots.
`

const STRING_OPTION = { type: 'string' } as const
const BOOLEAN_OPTION = { type: 'boolean', default: false } as const
const OPTIONS = {
  connection: STRING_OPTION,
  bootstrap: STRING_OPTION,
  'schema-registry': STRING_OPTION,
  format: STRING_OPTION,
  header: BOOLEAN_OPTION,
  spreadsheet: BOOLEAN_OPTION,
  param: { ...STRING_OPTION, multiple: true },
  newest: BOOLEAN_OPTION,
  memory: STRING_OPTION,
  timeout: STRING_OPTION,
  'data-dir': STRING_OPTION,
  help: BOOLEAN_OPTION,
} as const

export type SqlFlags = Exclude<ReturnType<typeof parseSqlFlags>, 'help'>

/** Throws a `UsageError` if the arguments are invalid. */
export function parseSqlFlags(argv: readonly string[]) {
  const { values, positionals } = parse(argv)
  if (values.help) return 'help'
  const [text, extraArgument] = positionals
  if (text === undefined || extraArgument !== undefined) throw new UsageError('Pass one query, in quotes.')
  const format = (['table', 'csv', 'json'] as const).find((name) => name === (values.format ?? 'table'))
  if (format === undefined)
    throw new UsageError(`--format must be table, csv or json, not "${values.format}".`)
  const { connection, bootstrap, 'schema-registry': schemaRegistry = null, memory, timeout } = values
  if (connection !== undefined && bootstrap !== undefined)
    throw new UsageError('Use either --connection or --bootstrap.')
  if (bootstrap !== undefined && !/^[^\s,/]+:\d+(,[^\s,/]+:\d+)*$/.test(bootstrap))
    throw new UsageError(`--bootstrap must be HOST:PORT, not "${bootstrap}".`)
  if (schemaRegistry !== null && (bootstrap === undefined || !/^https?:\/\/./.test(schemaRegistry)))
    throw new UsageError('--schema-registry must be an HTTP URL, and requires --bootstrap.')
  return {
    text,
    format,
    connection,
    address: bootstrap === undefined ? null : { bootstrapServers: bootstrap, schemaRegistry },
    hasHeader: values.header,
    csvForm: values.spreadsheet ? 'spreadsheet' : 'raw',
    scope: values.newest ? 'newest' : 'all',
    parameters: Object.fromEntries((values.param ?? []).map(parseParameter)),
    limits: {
      ...(memory === undefined
        ? {}
        : {
            memoryBytes: parseIntegerOption(memory, { name: 'memory', min: 128, max: 1_048_576 }) * 1024 ** 2,
          }),
      ...(timeout === undefined
        ? {}
        : { timeoutMs: parseIntegerOption(timeout, { name: 'timeout', min: 1, max: 86_400 }) * 1_000 }),
    },
    dataDirectory: parseDataDirectoryOption(values['data-dir'], defaultDataDirectory),
  } as const
}

function parse(argv: readonly string[]) {
  // Prepend a space to a query that starts with a SQL comment (`--`), so that it is not parsed as a flag.
  const args = argv.map((arg) => (/^--\s/.test(arg) ? ` ${arg}` : arg))
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true })
  } catch (error) {
    throw new UsageError(describeError(error).split('. ')[0] ?? '')
  }
}

function parseParameter(text: string): [string, string] {
  const [, name, value = ''] = /^:?(\w+)=(.*)$/s.exec(text) ?? []
  if (name === undefined) throw new UsageError(`--param must be NAME=VALUE, not "${text}".`)
  return [name, value]
}
