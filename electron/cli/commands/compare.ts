/** `loupe compare`, `loupe promote` and `loupe local-copy` */

import { BootstrapServers, type ConnectionProfile } from '#contract/app/connections'
import { advice, listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { MAX_LOCAL_COPY_RECORDS } from '#contract/kafka/config-files'
import { describeMaskingRules } from '#logic/copies/describe-masking-rules'
import { UsageError } from '../../flags/options.ts'
import type { BackendCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { planPromotion } from '../changes/plan-promotion.ts'
import { backendCommand } from '../command.ts'
import { findRunningCluster, selectConnection } from '../connection/select-connection.ts'
import { copyExactly, EXACT_FLAGS, listExactFlags, openCopy, startAgain } from '../copies/exact-copy.ts'
import { CHANGE_FLAGS, FORMAT_FLAGS, integerFlag, NO_LOGIN_FLAGS, switchFlag } from '../flags.ts'
import { keepDifferingParts } from '../terminal/keep-differing-parts.ts'
import { formatTable, MAX_PLAN_CELL_LINES, printRows } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'
import { confirmAndApply, PASSWORD_FLAGS, refuseProblems, scopeFlag } from './config-files.ts'

const FIELDS = ['kind', 'name', 'property', 'source', 'target', 'note'] as const
const FLAGS = { only: scopeFlag('only this scope'), ...FORMAT_FLAGS }

export const compare = backendCommand({
  usage: 'compare <source> <target>',
  summary: 'list the differences between two clusters; each is a saved connection or HOST:PORT',
  examples: ['compare Staging Production', "compare local Staging --only 'topic:orders.*' --exit-code"],
  flags: { ...FLAGS, 'exit-code': switchFlag(`exit with ${EXIT_CODES.drift} if there is a difference`) },
  run: async (call) => {
    const { client, flags, terminal } = call
    const { differences } = await client.configFiles.compare(
      { ...(await selectSides(call)).input, ignoresRemovals: true },
      call.options,
    )
    if (flags.format === 'table') {
      const shownRows = differences.map(({ kind, name, property, source, target, note }) => ({
        kind,
        name,
        property,
        ...(kind === 'schema' ? keepDifferingParts({ source, target }) : { source, target }),
        note,
      }))
      await terminal.print(await formatTable(FIELDS, shownRows, MAX_PLAN_CELL_LINES))
    } else await printRows(call, FIELDS, differences)
    return flags['exit-code'] && differences.length > 0 ? EXIT_CODES.drift : 0
  },
})

export const promote = backendCommand({
  usage: 'promote <source> <target>',
  summary: 'make the target match the source',
  examples: ["promote Staging Production --only 'topic:orders*' --only 'schema:orders*'"],
  use: 'change',
  flags: {
    ...FLAGS,
    prune: switchFlag(
      'also remove objects that exist only on the target, and stop connectors; requires --only',
    ),
    'broker-configs': switchFlag('also change the dynamic configs of the brokers; not with --only'),
    ...PASSWORD_FLAGS,
    ...CHANGE_FLAGS,
  },
  run: async (call) => {
    const { client, flags, terminal, options } = call
    if (flags.prune && flags.only.length === 0)
      throw new UsageError("--prune needs a scope, such as --only 'topic:orders.*'.")
    if (flags['broker-configs'] && flags.only.length > 0)
      throw new UsageError('Pass either --broker-configs or --only.')
    const { input, source, connection } = await selectSides(call)
    const { connectionId } = input
    const { differences, caveats } = await client.configFiles.compare(
      { ...input, ignoresRemovals: !flags.prune },
      options,
    )
    refuseProblems(call, listMessages(caveats.filter(({ effect }) => effect === 'incomplete')))
    const { steps, notes } = await planPromotion({ ...call, connectionId }, differences, {
      prunes: flags.prune,
      hasBrokerConfigs: flags['broker-configs'],
      sourceName: source.name,
      targetName: connection.name,
    })
    terminal.report([...caveats, ...notes.map((note) => advice(note))])
    if (steps.length === 0) terminal.note('There is nothing to promote.')
    refuseProblems(
      call,
      steps.flatMap(({ preview: { objectName, problem } }) =>
        problem === null ? [] : `${objectName}: ${problem}`,
      ),
    )
    return confirmAndApply({ ...call, connection, connectionId }, steps)
  },
})

export const localCopy = backendCommand({
  usage: 'local-copy <source> [target]',
  summary: 'copy the topics, schemas, ACLs and quotas of a cluster to a local one, or reproduce it exactly',
  examples: [
    'local-copy Production',
    "local-copy Production --records 1000 --only 'topic:orders*' --only 'schema:orders*'",
    'local-copy Production --group billing --exact',
    'local-copy Production --group billing --exact --to-file stuck.loupe',
    'local-copy stuck.loupe --dry-run',
  ],
  use: 'change',
  flags: {
    ...FLAGS,
    records: integerFlag(
      'also copy up to this many of the newest records of each topic, with masking applied',
      {
        min: 0,
        max: MAX_LOCAL_COPY_RECORDS,
      },
    ),
    ...EXACT_FLAGS,
    ...CHANGE_FLAGS,
  },
  run: async (call) => {
    const { client, terminal, flags, args } = call
    const [name = '', target] = args
    const exactFlags = listExactFlags(call)
    const isFile = /\.loupe$/i.test(name) && !flags.exact
    if (isFile || exactFlags.length > 0) {
      const [extra] = exactFlags.filter((flag) => flag !== (isFile ? '--port' : '--start-again'))
      if (extra !== undefined && (!flags.exact || flags['start-again']))
        throw new UsageError(`${extra} needs --exact and a source cluster.`)
      if (target !== undefined || flags.only.length > 0 || flags.records !== undefined)
        throw new UsageError(
          'An exact copy starts its own cluster, so it does not accept a target, --only or --records.',
        )
      if (isFile) return openCopy(call, name)
      return (flags.exact ? copyExactly : startAgain)(call, await selectSide(call, name))
    }
    const { input, source, connection } = await selectSides(call)
    const recordCount = call.flags.records ?? 0
    const { maskingRules } = await client.settings.get({})
    const confirmation = await confirmPlan(
      { ...call, connection },
      {
        rows: [{ action: 'Make a local copy', source: source.name, recordsPerTopic: recordCount }],
        notes:
          recordCount === 0
            ? []
            : [`Only the masking rules hide data: ${describeMaskingRules(maskingRules)}.`],
        objectName: connection.name,
      },
    )
    if (confirmation === null) return 0
    const { jobId: id } = await client.configFiles.copyToLocal({ ...input, recordCount, confirmation })
    terminal.signal.addEventListener('abort', () => void client.jobs.cancel({ id }).catch(() => {}), {
      once: true,
    }) // the stream reports a lost app
    return terminal.withoutInterruption(async () => {
      for await (const jobs of client.jobs.watch({})) {
        const job = jobs.find((each) => each.id === id)
        if (job === undefined) break
        const { state, progress, result } = job
        if (progress !== null) terminal.progress(`${progress.done} of ${progress.total} ${progress.unit}`)
        if (state === 'running') continue
        for (const line of result?.split('\n') ?? []) terminal.note(line)
        return state === 'done' ? 0 : EXIT_CODES.failed
      }
      throw new AppError('not-found', 'The job was removed. See its result in loupe activity.')
    })
  },
})

async function selectSides(call: BackendCall<typeof FLAGS>) {
  const [source, connection] = [await selectSide(call, call.args[0]), await selectSide(call, call.args[1])]
  return {
    source,
    connection,
    input: { sourceId: source.id, connectionId: connection.id, scopes: call.flags.only },
  }
}

async function selectSide(
  call: BackendCall<typeof FLAGS>,
  text: string | undefined,
): Promise<ConnectionProfile> {
  if (text === undefined) return findRunningCluster(call)
  const isAddress =
    /:\d+$/.test(text) &&
    BootstrapServers.safeParse(text).success &&
    !(await call.client.connections.list({})).some(({ name }) => name === text)
  const [connection, bootstrap] = isAddress ? [undefined, text] : [text, undefined]
  return selectConnection({
    ...call,
    flags: {
      ...call.flags,
      ...NO_LOGIN_FLAGS,
      connection,
      bootstrap,
      'command-config': undefined,
      'schema-registry': Reflect.get(call.flags, 'schema-registry'), // only an exact copy has this flag
    },
  })
}
