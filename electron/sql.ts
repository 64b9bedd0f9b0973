/** `npm run sql`: runs one query and prints the result. */
import { onStopRequest } from './lifetime.ts'
import { formatUsageError, USAGE_EXIT_CODE, UsageError } from './options.ts'
import { type LocalAddress, readLocalAddress } from './platform/local-address.ts'
import { parseSqlFlags, SQL_HELP, type SqlFlags } from './terminal/sql-flags.ts'
import { runInApp } from './terminal/sql-port.ts'
import { type TerminalOutput, TerminalQuery } from './terminal/terminal-query.ts'

const INTERRUPTED_EXIT_CODE = 130
/** The default addresses of `npm run cluster`. */
const DEFAULT_ADDRESS = { bootstrapServers: '127.0.0.1:9092', schemaRegistry: 'http://127.0.0.1:8081' }

async function main(): Promise<number> {
  const flags = parseSqlFlags(process.argv.slice(2))
  if (flags === 'help') return print(SQL_HELP).then(() => 0)
  const abortController = new AbortController()
  onStopRequest(() => abortController.abort())
  process.stdout.on('error', () => abortController.abort()) // Writing fails if the reader of a pipe, such as `head`, has exited.
  let exitCode = 1
  for await (const output of runQuery(flags, abortController.signal)) {
    if (output.stdout !== undefined) await print(output.stdout)
    if (output.notice !== undefined) printNotice(output.notice)
    exitCode = output.exitCode ?? exitCode
  }
  return abortController.signal.aborted ? INTERRUPTED_EXIT_CODE : exitCode
}

async function* runQuery(flags: SqlFlags, signal: AbortSignal): AsyncGenerator<TerminalOutput> {
  const { address, dataDirectory } = flags
  // npm changes the working directory and saves the original one in INIT_CWD.
  const parsedQuery = TerminalQuery.safeParse({
    ...flags,
    filesFolder: process.env['INIT_CWD'] ?? process.cwd(),
  })
  if (!parsedQuery.success) throw new UsageError(parsedQuery.error.issues[0]?.message ?? '')
  const localAddress = readLocalAddress(dataDirectory)
  const isLocalCluster =
    address?.schemaRegistry === null &&
    address.bootstrapServers
      .split(',')
      .every((server) =>
        localAddress?.bootstrapServers.split(',').includes(server.replace(/^localhost:/, '127.0.0.1:')),
      )
  const clusterAddress: LocalAddress = (isLocalCluster ? null : address) ?? localAddress ?? DEFAULT_ADDRESS
  if (clusterAddress.sqlPort !== undefined)
    return yield* runInApp(parsedQuery.data, { ...clusterAddress.sqlPort, signal })
  const { runWithoutApp } = await import('./terminal/run-without-app.ts') // Imported lazily, because it loads all services.
  yield* runWithoutApp(parsedQuery.data, { address: clusterAddress, dataDirectory, signal })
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
    printNotice(formatUsageError(error))
    process.exit(USAGE_EXIT_CODE)
  },
)
