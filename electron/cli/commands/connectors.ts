/** `loupe connectors` */

import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  type ConnectorConfig,
  type ConnectorOffset,
  OldOffsetsChoice,
  UNCHANGED_CONFIG,
} from '#contract/kafka/connect'
import { maskSecrets } from '#logic/connect/connector-secrets'
import { UsageError } from '../../flags/options.ts'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { applyChanges } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { choiceFlag, integerFlag, pairsFlag, switchFlag, textFlag } from '../flags.ts'
import { explainConnector, listConnectors } from '../read-connectors.ts'
import { printObject, printRows, reportFailures } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'
import { toPrintableText } from '../terminal/terminal.ts'
import { addPlugin, removePlugin } from './connector-plugins.ts'

const URL_FLAGS = {
  'connect-url': textFlag(
    'URL',
    'the Connect cluster: required with --bootstrap, or one of the URLs of the connection',
  ),
}
const CONFIG_FLAGS = {
  ...URL_FLAGS,
  name: textFlag('NAME', 'the name of the connector (default: the name in the file)'),
  set: pairsFlag('a setting that overrides the value in the file'),
}

type ConnectCall = ClusterCall<typeof URL_FLAGS>

const clusterOf = ({ connectionId, flags }: ConnectCall) => ({
  connectionId,
  connectUrl: flags['connect-url'],
})
const connectorOf = ({ args, flags }: ConnectCall) => ({
  connector: args[0] ?? '',
  connectUrl: flags['connect-url'],
})

const list = readCommand({
  usage: 'list',
  summary: 'list the connectors with their state, rate and lag',
  examples: [
    'connectors list',
    'connectors list --bootstrap localhost:9092 --connect-url http://localhost:8083',
  ],
  flags: URL_FLAGS,
  run: async (call) =>
    printRows(
      call,
      ['connector', 'type', 'state', 'tasks', 'recordsPerSec', 'lag', 'class', 'cause'],
      await listConnectors(call, call.flags['connect-url']),
    ),
})

const describe = readCommand({
  usage: 'describe <connector>',
  summary: 'show the tasks and the config of a connector, and explain its failure',
  examples: ['connectors describe shop-db', 'connectors describe shop-db --trace'],
  flags: { ...URL_FLAGS, trace: switchFlag('also print the stack trace of the failure, to stderr') },
  run: async (call) => {
    const { facts, trace, config, ...lists } = await explainConnector(call, connectorOf(call))
    const settings = Object.entries(config).map(([setting, value]) => ({ setting, value }))
    await printObject(call, facts, { ...lists, config: settings })
    if (call.flags.trace && trace !== null)
      for (const line of trace.trimEnd().split(/\r?\n/))
        call.terminal.printToStderr(`${toPrintableText(line)}\n`)
  },
})

const plugins = readCommand({
  usage: 'plugins',
  summary: 'list the installed connectors, converters, transforms and predicates',
  examples: ['connectors plugins'],
  flags: URL_FLAGS,
  run: async (call) => {
    const rows = await call.client.connect.plugins(clusterOf(call), call.options)
    return printRows(
      call,
      ['type', 'version', 'class'],
      rows.map((row) => ({ ...row, class: row.className })),
    )
  },
})

const preview = readCommand({
  usage: 'preview <file>',
  summary:
    'show real records after the converters and each transform; the exit code is 1 if a record would fail',
  examples: ['connectors preview sink.json'],
  flags: CONFIG_FLAGS,
  run: async (call) => {
    const input = { ...clusterOf(call), config: await readConfig(call), completes: true }
    const { records, note, suggestion } = await call.client.connect.preview(input, call.options)
    // A mask that its own settings turn off leaves no trace in the records.
    call.terminal.report((await call.client.connect.validate(input, call.options)).caveats)
    const rows = records.flatMap((steps, index) =>
      steps.map(({ label: step, outcome, topic = null, key = null, value = null, error = null }) => ({
        record: index + 1,
        step,
        outcome,
        topic,
        key,
        value,
        error,
      })),
    )
    await printRows(call, ['record', 'step', 'outcome', 'topic', 'key', 'value', 'error'], rows)
    if (note !== null) call.terminal.note(note)
    if (suggestion !== null) {
      const settings = Object.entries(suggestion.settings).map((pair) => pair.join('='))
      call.terminal.note(`${suggestion.label} Use ${settings.join(', ')}.`)
    }
    const [error] = rows.flatMap((row) => row.error ?? [])
    return reportFailures(
      call,
      rows.length === 0 ? ['No record was previewed.'] : error === undefined ? [] : [error],
    )
  },
})

const saveCommand = (name: 'create' | 'apply', summary: string) =>
  changeCommand({
    usage: `${name} <file>`,
    summary,
    examples: [`connectors ${name} shop-db.json`, `connectors ${name} sink.properties --set tasks.max=3`],
    flags: {
      ...CONFIG_FLAGS,
      offsets: choiceFlag(
        'what a new connector does with the offsets of a deleted one',
        OldOffsetsChoice.options,
        undefined,
      ),
    },
    run: async (call) => {
      const { client, options, terminal } = call
      const draft = await readConfig(call)
      const connector = draft['name']
      if (!connector) throw new UsageError('The config has no name. Add --name.')
      const { connectionId, connectUrl } = clusterOf(call)
      const { additions, startsOver, ...completion } = await client.connect.complete(
        { connectionId, connectUrl, config: draft, offsets: call.flags.offsets },
        options,
      )
      const config = { ...draft, ...completion.settings }
      const creation = {
        ...(name === 'create' && { createAs: 'RUNNING' as const }),
        ...(startsOver && { startsOver }),
      }
      const change: ClusterChange = { type: 'saveConnector', connector, connectUrl, config, ...creation }
      const [plan] = await client.changes.preview({ connectionId, changes: [change] }, options)
      if (plan?.problem === null && plan.after === UNCHANGED_CONFIG)
        return terminal.note(`Nothing to do: ${connector} already has this config.`)
      const { settings, problem, offers, caveats } = await client.connect.validate(
        { connectionId, connectUrl, config },
        options,
      )
      terminal.report(caveats) // before the question, and before an error
      for (const offer of offers) {
        const flags = Object.entries(maskSecrets(offer.settings)).map((pair) => `--set ${pair.join('=')}`)
        const reason = caveats.some(({ message }) => message === offer.reason) ? '' : `${offer.reason} `
        const steps = (offer.plugins ?? []).map((source) => `loupe connectors add-plugin ${source}, then `)
        terminal.note(`${reason}${offer.label}: ${steps.join('')}${flags.join(' ')}`)
      }
      const errors = [
        problem ?? [],
        settings.flatMap((each) => each.errors.map((text) => `${each.name}: ${text}`)),
      ].flat()
      if (errors.length > 0) throw new AppError('invalid-input', `${errors.join('\n')}\nNothing was changed.`)
      // It finds a mask that matches no column before any row is published. The validation has reported a failure.
      const findings = await client.connect
        .inspect({ connectionId, connectUrl, config }, options)
        .catch(() => [])
      for (const { level, text, fix = '' } of findings)
        if (level === 'warning') terminal.note(`${text} ${fix}`.trim())
      for (const { settings: added, reason } of additions)
        terminal.note(`Loupe adds ${Object.keys(added).join(', ')}. ${reason}`)
      return applyChanges(call, [change])
    },
  })

const stateCommand = (name: string, state: 'RUNNING' | 'PAUSED' | 'STOPPED', summary: string) =>
  changeCommand({
    usage: `${name} <connector>`,
    summary,
    examples: [`connectors ${name} shop-db`],
    flags: URL_FLAGS,
    run: (call) => applyChanges(call, [{ type: 'connectorState', ...connectorOf(call), state }]),
  })

const restart = changeCommand({
  usage: 'restart <connector>',
  summary: 'restart a connector and its tasks',
  examples: ['connectors restart shop-db --failed'],
  flags: {
    ...URL_FLAGS,
    failed: switchFlag('restart only what has failed'),
    'dismiss-warnings': switchFlag("clear the connector's warnings, and restart all tasks"),
    task: integerFlag('restart only this task', { min: 0, max: 2_147_483_647 }),
  },
  run: (call) => {
    if (call.flags['dismiss-warnings'])
      return applyChanges(call, [
        { type: 'restartConnector', ...connectorOf(call), tasks: 'all', dismissesWarnings: true },
      ])
    const tasks = call.flags.task ?? (call.flags.failed ? 'failed' : 'all')
    return applyChanges(call, [{ type: 'restartConnector', ...connectorOf(call), tasks }])
  },
})

const snapshot = changeCommand({
  usage: 'snapshot <connector> <tables...>',
  summary: 'read captured tables again while streaming continues; describe lists the unfinished tables',
  examples: ['connectors snapshot shop-db public.refunds'],
  flags: URL_FLAGS,
  run: (call) =>
    applyChanges(call, [{ type: 'connectorSnapshot', ...connectorOf(call), tables: call.args.slice(1) }]),
})

const cancelSnapshots = changeCommand({
  usage: 'cancel-snapshots <connector>',
  summary: 'cancel unfinished snapshots of individual tables',
  examples: ['connectors cancel-snapshots shop-db'],
  flags: URL_FLAGS,
  run: (call) => applyChanges(call, [{ type: 'connectorSnapshot', ...connectorOf(call), tables: null }]),
})

const remove = changeCommand({
  usage: 'delete <connector>',
  summary: 'delete a connector; its topics and offsets are kept',
  examples: ['connectors delete shop-db --drop-slot'],
  flags: { ...URL_FLAGS, 'drop-slot': switchFlag('also drop its replication slot, which cannot be undone') },
  run: (call) =>
    applyChanges(call, [
      { type: 'deleteConnector', ...connectorOf(call), dropsSlot: call.flags['drop-slot'] },
    ]),
})

const offsets = readCommand({
  usage: 'offsets <connector>',
  summary: 'print the offsets of a connector, as JSON text',
  examples: ['connectors offsets shop-db'],
  flags: URL_FLAGS,
  run: async (call) =>
    printRows(
      call,
      ['partition', 'offset'],
      await call.client.connect.offsets({ ...clusterOf(call), ...connectorOf(call) }, call.options),
    ),
})

const setOffset = changeCommand({
  usage: 'set-offset <connector> <partition> <offset>',
  summary:
    'set one offset of a stopped connector; the partition and the offset are JSON, and null removes the offset',
  examples: [
    `connectors set-offset archive '{"kafka_topic":"orders","kafka_partition":0}' '{"kafka_offset":100}'`,
  ],
  flags: URL_FLAGS,
  run: (call) => {
    const [, partition = '', offset = ''] = call.args
    return changeOffsets(call, [{ partition, offset: offset === 'null' ? null : offset }])
  },
})

const resetOffsets = changeCommand({
  usage: 'reset-offsets <connector>',
  summary: 'remove all offsets of a stopped connector, so that it starts from the beginning',
  examples: ['connectors reset-offsets shop-db'],
  flags: URL_FLAGS,
  run: (call) => changeOffsets(call, null),
})

export const connectors: CommandGroup = {
  usage: 'connectors',
  summary: 'list, explain, preview and change the connectors of Kafka Connect',
  commands: [
    list,
    describe,
    plugins,
    addPlugin,
    removePlugin,
    preview,
    saveCommand('create', 'create a connector from JSON, properties, YAML, curl or SQL'),
    saveCommand('apply', 'create a connector, or replace its config if it differs'),
    stateCommand('pause', 'PAUSED', 'pause a connector'),
    stateCommand('resume', 'RUNNING', 'resume a paused or stopped connector'),
    stateCommand('stop', 'STOPPED', 'stop the tasks of a connector, so that its offsets can be changed'),
    restart,
    snapshot,
    cancelSnapshots,
    remove,
    offsets,
    setOffset,
    resetOffsets,
  ],
}

function changeOffsets(call: ChangeCall<typeof URL_FLAGS>, newOffsets: ConnectorOffset[] | null) {
  return applyChanges(call, [{ type: 'connectorOffsets', ...connectorOf(call), offsets: newOffsets }])
}

async function readConfig({
  client,
  args,
  flags,
  terminal,
}: ClusterCall<typeof CONFIG_FLAGS>): Promise<ConnectorConfig> {
  const config = await client.connect.readConfig({ text: await readUserFile(args[0] ?? '', terminal) })
  return {
    ...config,
    ...Object.fromEntries(flags.set),
    ...(flags.name === undefined ? {} : { name: flags.name }),
  }
}
