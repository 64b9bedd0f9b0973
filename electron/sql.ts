/** `npm run sql`: runs one query and prints the result. */
import { onStopRequest } from './lifetime.ts'
import { USAGE_EXIT_CODE, UsageError, usageLine } from './options.ts'
import { type LocalAddress, readLocalAddress } from './platform/local-address.ts'
import { parseSqlFlags, SQL_HELP, type SqlFlags } from './terminal/sql-flags.ts'
import { runInApp } from './terminal/sql-port.ts'
import { type TerminalOutput, TerminalQuery } from './terminal/terminal-query.ts'

const STOPPED_EXIT_CODE = 130
/** The default ports of `npm run cluster`. */
const DEFAULT_ADDRESS = { bootstrapServers: '127.0.0.1:9092', schemaRegistry: 'http://127.0.0.1:8081' }

async function main(): Promise<number> {
  const flags = parseSqlFlags(process.argv.slice(2))
  if (flags === 'help') return print(SQL_HELP).then(() => 0)
  const stop = new AbortController()
  onStopRequest(() => stop.abort())
  process.stdout.on('error', () => stop.abort()) // for example, `head` has closed the pipe
  let exitCode = 1
  for await (const output of run(flags, stop.signal)) {
    if (output.stdout !== undefined) await print(output.stdout)
    if (output.notice !== undefined) printNotice(output.notice)
    exitCode = output.exitCode ?? exitCode
  }
  return stop.signal.aborted ? STOPPED_EXIT_CODE : exitCode
}

async function* run(flags: SqlFlags, signal: AbortSignal): AsyncGenerator<TerminalOutput> {
  const { address, dataDirectory } = flags
  // npm changes the working directory and saves the original one in INIT_CWD.
  const query = TerminalQuery.safeParse({ ...flags, filesFolder: process.env['INIT_CWD'] ?? process.cwd() })
  if (!query.success) throw new UsageError(query.error.issues[0]?.message ?? '')
  const local = readLocalAddress(dataDirectory)
  const isLocal =
    address?.schemaRegistry === null &&
    address.bootstrapServers
      .split(',')
      .every((server) =>
        local?.bootstrapServers.split(',').includes(server.replace(/^localhost:/, '127.0.0.1:')),
      )
  const target: LocalAddress = (isLocal ? null : address) ?? local ?? DEFAULT_ADDRESS
  if (target.sqlPort !== undefined) return yield* runInApp(query.data, { ...target.sqlPort, signal })
  const { runWithoutApp } = await import('./terminal/run-without-app.ts') // loads all services
  yield* runWithoutApp(query.data, { address: target, dataDirectory, signal })
}

/** Resolves when the text is written, so that a slow reader applies backpressure. */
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
