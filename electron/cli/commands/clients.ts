/** `loupe clients` */

import { type Application, describeLibrary, type Finding } from '#broker/model'
import { advice, lacksNothing } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { AclFileKind } from '#contract/kafka/clients'
import { toClusterUse } from '../../control/cluster-use.ts'
import { UsageError } from '../../flags/options.ts'
import { type CommandGroup, clusterCommand, readCommand } from '../command.ts'
import { choiceFlag, listFlag, switchFlag, textFlag } from '../flags.ts'
import { CHECK_FLAGS, readCheck } from '../lab/check-findings.ts'
import { LAB_FLAGS, labOfCall } from '../lab/lab-flags.ts'
import { printObject, printRows } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'
import { survive } from './survive.ts'

const list = readCommand({
  usage: 'list',
  summary: 'list the applications and their problems',
  examples: ['clients', 'clients --check', 'clients --fail-on warning --accept accepted.json'],
  flags: {
    ...LAB_FLAGS,
    check: switchFlag(
      'exit with 1 on a serious finding, an incomplete result, or if no application has used the cluster',
    ),
    ...CHECK_FLAGS,
  },
  run: async (call) => {
    const check = await readCheck(call.flags)
    const { name, bootstrapServers } = call.connection
    if (
      (call.flags.check || check.isRequested) &&
      bootstrapServers === '' &&
      call.flags['control-port'] === undefined
    )
      throw new AppError('not-connected', `${name} is not running, so nothing was checked.`)
    const { clients, findings, caveats, isObserved = true } = await labOfCall(call).clients.list()
    call.terminal.report(caveats)
    const rows = clients.filter(({ isOwn }) => !isOwn).map((each) => toRow(each, isObserved))
    await printObject(
      call,
      { applicationCount: rows.length },
      { clients: rows, findings: findings.map(toFindingRow) },
    )

    if (!call.flags.check && !check.isRequested) return 0
    const use = toClusterUse(clients)
    const { hasFailed, notes } = check.judge({ findings, use, isComplete: lacksNothing(caveats) })
    for (const note of notes) call.terminal.note(note)
    if (isObserved && !use.hasSeenWork)
      call.terminal.note('A check covers the time since the start or the last reset, and at most 24 hours.')
    return hasFailed ? EXIT_CODES.failed : 0
  },
})

export const clients: CommandGroup = {
  usage: 'clients',
  summary: 'show what applications do on a local cluster, and their problems',
  defaultCommand: list,
  commands: [
    list,
    readCommand({
      usage: 'describe <client>',
      summary: 'show the observed settings, findings, errors and recent events of an application',
      examples: ['clients describe billing'],
      flags: LAB_FLAGS,
      run: async (call) => {
        const application = await labOfCall(call).clients.describe(call.args[0] ?? '')
        const { principals, settings, findings, errors, events, parts, caveat, caveats } = application
        call.terminal.report(caveat === null ? caveats : [...caveats, advice(caveat)])
        await printObject(
          call,
          { ...toRow(application, true), principals, ...settings },
          {
            findings: findings.map(toFindingRow),
            errors,
            events: events.map(({ atMs, kind, text }) => ({
              time: new Date(atMs).toISOString(),
              kind,
              text,
            })),
            parts: parts.map((part) => ({ ...part })),
          },
        )
      },
    }),
    readCommand({
      usage: 'requests <client>',
      summary: 'list the newest requests of an application',
      examples: ['clients requests billing'],
      flags: LAB_FLAGS,
      run: async (call) => {
        const { requests, caveats } = await labOfCall(call).clients.requests({ client: call.args[0] ?? '' })
        await printRows(
          call,
          ['time', 'brokerId', 'api', 'topic', 'group', 'recordCount', 'problem', 'durationMs'],
          requests.map((request) => ({ ...request, time: new Date(request.atMs).toISOString() })),
        )
        call.terminal.report(caveats)
      },
    }),
    clusterCommand({
      usage: 'acls <client>',
      summary: 'print the minimum permissions for what an application has done, as a file for loupe apply',
      examples: ['clients acls billing --as Role'],
      flags: { ...LAB_FLAGS, as: choiceFlag('the kind of the file', AclFileKind.options, 'KafkaUser') },
      run: async (call) => {
        const { formatPermissions } = await import('../../engines/config-files/format-permissions.ts') // it loads YAML
        const application = await labOfCall(call).clients.describe(call.args[0] ?? '')
        await call.terminal.print(formatPermissions(application, call.flags.as))
        if (application.caveat !== null) call.terminal.note(application.caveat)
        call.terminal.report(application.caveats)
      },
    }),
    clusterCommand({
      usage: 'assign [clients...]',
      summary: 'merge or split applications: assign clients, or individual parts, to a named application',
      examples: [
        'clients assign producer --to billing',
        'clients assign --part billing-feeder --to feeder',
        'clients assign billing --undo',
      ],
      flags: {
        ...LAB_FLAGS,
        part: listFlag('NAME', 'a part, as listed by loupe clients describe'),
        to: textFlag('NAME', 'an existing or a new application'),
        undo: switchFlag('let Loupe decide again'),
      },
      run: async (call) => {
        const { to, undo, part: parts } = call.flags
        if (undo === (to !== undefined)) throw new UsageError('Pass either --to or --undo.')
        if (call.args.length + parts.length === 0)
          throw new UsageError('Specify an application, a client id or a --part.')
        const lab = labOfCall(call)
        await lab.clients.assign({ application: to ?? null, clients: call.args, parts })
        const names = (await lab.clients.list()).clients.flatMap(({ name, isOwn }) => (isOwn ? [] : name))
        call.terminal.note(`Saved. Known applications: ${names.join(', ') || 'none'}.`)
        return 0
      },
    }),
    survive,
  ],
}

function toRow(
  { name, software, instanceCount, writes, reads, groups, errors }: Application,
  isObserved: boolean,
) {
  return {
    name,
    software,
    instanceCount,
    writes: isObserved ? writes.map(({ topic }) => topic) : null,
    reads: reads.map(({ topic }) => topic),
    groups,
    errorCount: isObserved ? errors.reduce((sum, { count }) => sum + count, 0) : null,
  }
}

function toFindingRow({ severity, kind, client, message, evidence, fixes }: Finding) {
  return {
    severity,
    kind,
    client,
    message,
    evidence,
    fix: fixes.map((fix) => `${describeLibrary(fix)}: ${fix.setting}`).join(' | '),
  }
}
