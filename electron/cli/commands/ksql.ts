/** `loupe ksql` */

import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { toKsqlOptions } from '../../flags/ksql-flags.ts'
import { UsageError } from '../../flags/options.ts'
import { approveService, SERVICE_FLAGS } from '../changes/approve-service.ts'
import { type CommandGroup, changeCommand, plainCommand } from '../command.ts'
import { readAddress } from '../connection/select-connection.ts'
import { chooseServiceToken, SHARE_LOGIN_FLAG } from '../connection/service-token.ts'
import { ADDRESS_FLAGS, integerFlag, textFlag } from '../flags.ts'
import { KSQL_FLAGS, runKsql } from '../sql/run-ksql.ts'
import { readUserFile } from '../terminal/read-input.ts'
import { EXIT_CODES, toPrintableText } from '../terminal/terminal.ts'

const FUNCTION_FLAGS = { functions: textFlag('DIR', 'a folder with SQL functions in JavaScript') }

const run = changeCommand({
  usage: 'run [statements]',
  summary: 'run statements, the script in --file, or a shell; the word run is optional',
  examples: [
    'ksql "SELECT * FROM revenue EMIT CHANGES"',
    'ksql --file pipeline.sql --define topic=orders --yes',
    'ksql "SHOW QUERIES" --bootstrap localhost:9092 --ksql-url http://127.0.0.1:8088',
  ],
  flags: KSQL_FLAGS,
  run: async (call) => {
    const [statements] = call.args
    const file = statements === '-' ? statements : call.flags.file
    if (statements === undefined && file === undefined && process.stdin.isTTY)
      return (await import('../sql/ksql-shell.ts')).runKsqlShell(call)
    if ((statements === undefined) === (call.flags.file === undefined))
      throw new UsageError('Pass either statements or --file. The shell needs a terminal.')
    return runKsql(call, file === undefined ? (statements ?? '') : await readUserFile(file, call.terminal))
  },
})

const test = plainCommand({
  usage: 'test <files...>',
  summary:
    'run scripts with INSERT and ASSERT in memory, without a cluster; for a folder, all its .sql files are run',
  examples: ['ksql test tests', 'ksql test totals.sql'],
  flags: { ...FUNCTION_FLAGS, define: KSQL_FLAGS.define },
  run: async ({ args, flags, terminal }) => {
    const { loadTestRunner } = await import('#broker/ecosystem/ksql/index')
    const { runTestScript, loadFunctionFolder } = await loadTestRunner()
    const { functions, problems } = loadFunctionFolder(toKsqlOptions(flags.functions, null).functionFolder)
    for (const problem of problems) terminal.note(problem)
    let [passedCount, failedCount] = [0, 0]
    for (const file of args.flatMap(listScripts)) {
      const results = await runTestScript(await readUserFile(file, terminal), {
        functions,
        variables: Object.fromEntries(flags.define),
      })
      for (const { name, failure } of results.length > 0
        ? results
        : [{ name: '', failure: 'The script contains no statements.' }]) {
        const title = toPrintableText(`${file} ${name}`.trim())
        if (failure === null) passedCount += 1
        else failedCount += 1
        await terminal.print(
          failure === null ? `ok ${title}\n` : `FAILED ${title}: ${toPrintableText(failure)}\n`,
        )
      }
    }
    await terminal.print(`${passedCount} passed, ${failedCount} failed\n`)
    return failedCount === 0 ? 0 : EXIT_CODES.failed
  },
})

const serve = plainCommand({
  usage: 'serve',
  summary: "run the server with ksqlDB's REST API against any cluster",
  examples: ['ksql serve --bootstrap localhost:9092 --schema-registry http://localhost:8081'],
  flags: {
    port: integerFlag('the port; 0 picks a free one (default: 8088, or the next free one)', {
      min: 0,
      max: 65_535,
    }),
    'service-id': textFlag(
      'ID',
      'determines the name of the topic that stores the statements (default: default)',
    ),
    'share-login': SHARE_LOGIN_FLAG,
    ...FUNCTION_FLAGS,
    ...ADDRESS_FLAGS,
    ...SERVICE_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal } = call
    const serviceId = flags['service-id']
    if (serviceId !== undefined && !/^[\w.-]{1,50}$/.test(serviceId))
      throw new UsageError('--service-id takes up to 50 letters, digits, dots, dashes and underscores.')
    const options = toKsqlOptions(flags.functions, null)
    const address = await readAddress(call)
    if (address === null) throw new UsageError('Pass --bootstrap or --command-config.')
    const { isReadOnly } = await approveService(call, [
      { ...address, action: 'Run streaming SQL, and store its statements in a topic', canRunReadOnly: true },
    ])
    // Imported here, because they load the Kafka client.
    const { startKsql } = await import('#broker/launch/start-services')
    const { toServiceAccess } = await import('../connection/service-access.ts')
    const { schemaRegistry, ...access } = toServiceAccess(address)
    const token = chooseServiceToken({ ...access, schemaRegistry }, flags['share-login'])
    const server = await startKsql({
      ...access,
      port: flags.port ?? null,
      ksql: { ...options, serviceId, schemaRegistry, isReadOnly, token },
    })
    terminal.allowSlowStop()
    await terminal.print(`${JSON.stringify({ ksql: server.url, token })}\n`)
    if (!terminal.signal.aborted) await once(terminal.signal, 'abort')
    await server.stop()
  },
})

export const ksql: CommandGroup = {
  usage: 'ksql',
  summary: "run and test streaming SQL, in ksqlDB's language",
  commands: [run, test, serve],
  defaultCommand: run,
}

/** The shells of Windows do not expand `tests/*.sql`, so a folder stands for its scripts. */
function listScripts(name: string): string[] {
  let entries: string[]
  try {
    entries = fs.readdirSync(name)
  } catch {
    return [name] // a file; if it cannot be read, `readUserFile` says why
  }
  const scripts = entries.filter((entry) => /\.sql$/i.test(entry)).sort()
  if (scripts.length === 0) throw new UsageError(`The folder ${name} contains no .sql file.`)
  return scripts.map((entry) => path.join(name, entry))
}
