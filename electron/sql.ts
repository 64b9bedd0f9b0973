/**
 * `npm run sql`: runs one query and prints the result. The app locks its data directory, so the command uses the same
 * services in a temporary directory, with a copy of the connections and settings.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { silentLogger } from '#broker/base/logger'
import type { AppServices } from '#contract'
import { NO_CONNECTION_SECURITY } from '#contract/connections'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createApp } from './compose.ts'
import { onStopRequest } from './lifetime.ts'
import { USAGE_EXIT_CODE, UsageError, usageLine } from './options.ts'
import { createHeadlessPlatform } from './platform/headless/headless-platform.ts'
import { readLocalAddress } from './platform/local-address.ts'
import { parseSqlFlags, SQL_HELP, type SqlFlags } from './sql-flags.ts'
import { outputFormat } from './sql-output.ts'

const COPIED_FILES = ['connections.json', 'secrets.json', 'settings.json']
const MAX_ROWS = 100_000_000
const STOPPED_EXIT_CODE = 130

async function main(): Promise<number> {
  const flags = parseSqlFlags(process.argv.slice(2))
  if (flags === 'help') return print(SQL_HELP).then(() => 0)
  const stop = new AbortController()
  onStopRequest(() => stop.abort())
  process.stdout.on('error', () => stop.abort()) // for example, `head` has closed the pipe
  const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-sql-'))
  for (const name of COPIED_FILES) {
    const file = path.join(flags.dataDirectory, name)
    if (fs.existsSync(file)) fs.copyFileSync(file, path.join(dataDirectory, name))
  }
  const app = await createApp({
    platform: {
      ...createHeadlessPlatform({ dataDirectory: flags.dataDirectory, notice: null }),
      dataDirectory,
    },
    logger: silentLogger,
    isDemoAllowed: false,
    printNotice,
    // npm changes the directory, and keeps the directory of the user in INIT_CWD.
    sql: {
      filesFolder: process.env['INIT_CWD'] ?? process.cwd(),
      limits: { ...flags.limits, resultRows: MAX_ROWS },
    },
  })
  try {
    await runQuery(app.services, flags, { signal: stop.signal })
    return stop.signal.aborted ? STOPPED_EXIT_CODE : 0
  } catch (error) {
    if (stop.signal.aborted) return STOPPED_EXIT_CODE
    if (!(error instanceof AppError)) throw error
    const { offset } = error.detail
    const lines = typeof offset === 'number' ? flags.text.slice(0, offset).split('\n') : null
    printNotice(
      (lines === null ? '' : `Line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}: `) +
        error.message,
    )
    return 1
  } finally {
    await app.dispose()
    fs.rmSync(dataDirectory, { recursive: true, force: true })
  }
}

async function runQuery(services: AppServices, flags: SqlFlags, context: CallContext): Promise<void> {
  const { text, parameters, scope } = flags
  const connectionId = ConnectionId.parse(await findConnection(services, flags, context))
  for await (const run of services.sql.run({ connectionId, text, parameters, scope }, context)) {
    if (!('result' in run) || run.result === null) continue
    const { columns, rowCount, notes, isTruncated } = run.result
    let offset = 0
    let rows = await services.sql.rows({ runId: run.id, offset }, context)
    const format = outputFormat(flags, columns, rows)
    await print(format.start)
    while (rows.length > 0) {
      await print(rows.map((row, index) => format.row(row, offset + index)).join(''))
      offset += rows.length
      rows = offset < rowCount ? await services.sql.rows({ runId: run.id, offset }, context) : []
    }
    await print(format.end)
    for (const note of notes) printNotice(note)
    if (isTruncated) printNotice(`The result was cut at the limit of ${rowCount} rows.`)
  }
}

async function findConnection(
  { connections }: AppServices,
  flags: SqlFlags,
  context: CallContext,
): Promise<string> {
  const profiles = await connections.list({}, context)
  const wanted = flags.connection ?? LOCAL_CONNECTION_ID
  const found = profiles.find(({ name }) => name === wanted) ?? profiles.find(({ id }) => id === wanted)
  if (found === undefined)
    throw new AppError(
      'not-found',
      `The connection ${wanted} does not exist. The connections are: ${profiles.map(({ name }) => name).join(', ')}.`,
    )
  if (flags.connection !== undefined && found.id !== LOCAL_CONNECTION_ID) return found.id
  const address = flags.address ?? readLocalAddress(flags.dataDirectory)
  const saved = await connections.save(
    {
      ...address,
      name: `The cluster at ${address.bootstrapServers}`,
      color: 0,
      environment: 'development',
      guard: 'readOnly',
      security: NO_CONNECTION_SECURITY,
      secrets: {},
    },
    context,
  )
  return saved.id
}

/** Resolves when the text is written, so that a slow reader limits the memory. */
function print(text: string): Promise<unknown> {
  return new Promise((resolve) => process.stdout.write(text, resolve))
}

function printNotice(line: string): void {
  process.stderr.write(`loupe: ${line}\n`)
}

main().then(
  (code) => process.exit(code),
  (error: unknown) => {
    if (!(error instanceof UsageError)) throw error
    printNotice(usageLine(error))
    process.exit(USAGE_EXIT_CODE)
  },
)
