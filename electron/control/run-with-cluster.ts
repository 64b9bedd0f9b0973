/** `loupe run`: starts a cluster, runs a command, and exits with the command's code. */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import os from 'node:os'
import path from 'node:path'
import { spawn } from 'cross-spawn'
import { z } from 'zod'
import { describeError, isObject } from '#broker/base'
import { readLines } from '#broker/system'
import { listFlag, switchFlag, textFlag } from '../cli/flags.ts'
import type { Check } from '../cli/lab/check-findings.ts'
import { toPrintableText } from '../cli/terminal/terminal.ts'
import { USAGE_EXIT_CODE, UsageError } from '../flags/options.ts'
import { parseFlags } from '../flags/parse-flags.ts'
import { LONG_RUNNING_NODE_FLAGS } from '../launcher/run-program.mjs'
import type { LocalAddress } from '../platform/local-address.ts'
import type { Baseline } from './baseline.ts'
import { describeMissingUse } from './cluster-use.ts'
import { type ClusterAddresses, chooseVariables } from './cluster-variables.ts'
import { canExplainFailure, describeFindings, describeNotes } from './describe-findings.ts'
import { readEnvFile } from './read-env-file.ts'

const RUN_PROGRAM = {
  name: 'loupe run',
  usage: '[options] -- COMMAND [ARGUMENTS]',
  description:
    "Starts a temporary cluster with one broker on free ports, runs the command, and exits with the command's exit code.",
  flags: {
    check: switchFlag(
      'exit with 1 if the command succeeds, but a client has a serious finding, or no client has used the brokers',
    ),
    'fail-on': listFlag('WHAT', 'like --check, but for a severity and higher, or for one kind of finding'),
    accept: listFlag('FILE', 'like --check, but accept the findings in this file'),
    'keep-failed': textFlag('DIR', 'after a failure, keep the data in a new folder in DIR, for "loupe app"'),
  },
  hasRest: true,
  footer: `
You can also pass the options of "loupe cluster", such as --apply, --compose, --from, --brokers and --config.

The command receives KAFKA_BOOTSTRAP_SERVERS, SCHEMA_REGISTRY_URL, KAFKA_CONNECT_URL, KSQL_URL, KAFKA_REST_URL,
LOUPE_CONTROL_URL and LOUPE_CONTROL_TOKEN; with --security, also KAFKA_CLIENT_PROPERTIES.
A value from the environment or from .env is kept if it names this cluster, and replaced otherwise.
LOUPE_RUN_CLUSTER is also set, so a loupe command that specifies no connection uses this cluster.

Examples:
  loupe run --apply kafka.yaml --check -- go test ./...`,
}
const ADDRESS_QUESTION = 'If the command has Kafka clients, do they all use KAFKA_BOOTSTRAP_SERVERS?'
const CHECK_ADVICE = 'If it has none, run it without a check.'
const MAX_LINE_BYTES = 1_000_000
/** As in a shell. */
const NOT_FOUND_EXIT_CODE = 127

type Report = Extract<Awaited<ReturnType<Baseline['listFindings']>>, { hasSeenClient: boolean }>

export async function runWithCluster(clusterScript: string, args: readonly string[]): Promise<number> {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  const command = args.slice(end + 1)
  let options: Awaited<ReturnType<typeof readOptions>>
  try {
    options = await readOptions(args.slice(0, end), command)
  } catch (error) {
    note(describeError(error))
    return USAGE_EXIT_CODE
  }
  if (typeof options === 'string') {
    process.stdout.write(options)
    return 0
  }
  const { clusterFlags, check, keepFolder } = options
  const token = randomUUID()
  const env: NodeJS.ProcessEnv = { ...process.env, LOUPE_CONTROL_TOKEN: token }
  // In a process group of its own, the cluster outlasts Ctrl-C until the command has ended, and cleans up after a kill.
  const cluster = spawn(
    process.execPath,
    [...LONG_RUNNING_NODE_FLAGS, clusterScript, '--for-tests', ...clusterFlags],
    { env, detached: true, windowsHide: true, stdio: ['pipe', 'pipe', 'inherit'] },
  )
  const whenEnded = once(cluster, 'exit')
  try {
    const line = cluster.stdout && (await readLines(cluster.stdout, MAX_LINE_BYTES).next()).value
    if (!line) return (await whenEnded)[0] || 1
    const addresses = JSON.parse(line)
    const { variables, notice } = chooseVariables(addresses, { environment: env, envFile: readEnvFile(env) })
    if (notice !== null) note(notice)
    const exitCode = await runCommand(command, {
      ...env,
      ...variables,
      LOUPE_CONTROL_URL: `http://127.0.0.1:${addresses.controlPort}`,
      LOUPE_RUN_CLUSTER: JSON.stringify({
        version: 1,
        outerHome: env['LOUPE_HOME'] ?? '',
        ...toLocalAddress(addresses, token),
      }),
    })
    const call = async <Reply>(request: { path: string; body?: object }) =>
      (await import('../cli/lab/reach-lab.ts'))
        .openControlClient({ port: addresses.controlPort, token })
        .request(z.custom<Reply>(isObject), request)
    const report = async () => printReport(await call<Report>({ path: 'findings?all' }), { check, exitCode })
    const isFlagged = check !== undefined && (await report())
    if (check === undefined && exitCode !== 0) await report().catch(() => {}) // the command's code matters more
    if (keepFolder !== undefined && (exitCode !== 0 || isFlagged)) {
      const body = { folder: path.resolve(keepFolder, `run-${randomUUID().slice(0, 8)}`) }
      note(`To see the data: ${(await call<{ command: string }>({ path: 'keep', body })).command}`)
    }
    return exitCode || Number(isFlagged)
  } catch (error) {
    note(describeError(error))
    return 1
  } finally {
    cluster.stdin?.destroy()
    await whenEnded
  }
}

/** Returns the text to print for `--help` and `--version`. */
async function readOptions(argv: readonly string[], command: readonly string[]) {
  const parsed = parseFlags(argv, RUN_PROGRAM)
  if (typeof parsed === 'string') return parsed
  const { values, rest } = parsed
  if (command.length === 0) throw new UsageError('Put the command after --, as in: loupe run -- go test')
  if (values['keep-failed'] === '') throw new UsageError('--keep-failed needs a folder.')
  const isChecked = values.check || values['fail-on'].length + values.accept.length > 0
  const check = isChecked ? await (await import('../cli/lab/check-findings.ts')).readCheck(values) : undefined
  return { clusterFlags: rest, check, keepFolder: values['keep-failed'] }
}

/** `bootstrap` can be a listener of a Compose file with its own logins, so this takes Loupe's own listener. */
function toLocalAddress(
  line: ClusterAddresses & { readonly controlPort: number },
  token: string,
): LocalAddress {
  return {
    bootstrapServers: line.brokers.map(({ host, port }) => `${host}:${port}`).join(','),
    schemaRegistry: line.schemaRegistry ?? null,
    connect: line.connect,
    ksql: line.ksql,
    propertiesFile: line.clientProperties,
    lab: { port: line.controlPort, token },
  }
}

async function runCommand(
  [program = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<number> {
  const child = spawn(program, args, { env, stdio: 'inherit' })
  // A terminal sends Ctrl-C to the command itself.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => (signal === 'SIGINT' && process.stdin.isTTY) || child.kill(signal))
  try {
    await once(child, 'exit')
    return child.exitCode ?? 128 + os.constants.signals[child.signalCode ?? 'SIGTERM']
  } catch (error) {
    note(`${program} cannot be started: ${describeError(error).replace(/^.*ENOENT/m, 'it was not found.')}`)
    return NOT_FOUND_EXIT_CODE
  }
}

/** Returns true if the check fails. */
function printReport(
  { findings, gaps, notes: failureNotes, ...use }: Report,
  { check, exitCode }: { readonly check: Check | undefined; readonly exitCode: number },
): boolean {
  if (exitCode === NOT_FOUND_EXIT_CODE && !use.hasSeenClient) return check !== undefined
  for (const line of describeFindings(findings.filter((each) => check || canExplainFailure(each)))) note(line)
  if (exitCode !== 0) for (const line of describeNotes(failureNotes)) note(line)
  const verdict = check?.judge({ findings, use, isComplete: gaps.length === 0 })
  for (const line of verdict ? [...gaps, ...verdict.notes] : [describeMissingUse(use)]) if (line) note(line)
  if (!use.hasSeenWork && gaps.length === 0)
    note(verdict ? `${ADDRESS_QUESTION} ${CHECK_ADVICE}` : ADDRESS_QUESTION)
  return verdict?.hasFailed ?? false
}

function note(line: string): void {
  process.stderr.write(`loupe: ${toPrintableText(line)}\n`)
}
