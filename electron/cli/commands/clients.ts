/** `loupe clients` */
import type { Application, Finding } from '#broker/applications/model/application'
import { SURVIVAL_FAULTS, SURVIVAL_NOTICE } from '#broker/applications/model/fault'
import { SECOND_MS } from '#broker/base/units'
import { AclFileKind } from '#contract/clients'
import { type CommandGroup, changeCommand, clusterCommand, readCommand } from '../command.ts'
import { confirmPlan } from '../confirm-plan.ts'
import { choiceFlag, integerFlag, listFlag, parseChoice, switchFlag } from '../flags.ts'
import { LAB_FLAGS, labOfCall } from '../lab-flags.ts'
import { printObject, printRows, reportWarnings } from '../output.ts'
import { EXIT_CODES } from '../terminal.ts'

const list = readCommand({
  usage: 'list',
  summary: 'list the applications and what is wrong with them',
  examples: ['clients', 'clients --check'],
  flags: {
    ...LAB_FLAGS,
    check: switchFlag('exit with 1 on a serious finding, or if the result is incomplete'),
  },
  run: async (call) => {
    const { clients, findings, gaps, isObserved = true } = await labOfCall(call).clients.list()
    const rows = clients.filter(({ isOwn }) => !isOwn).map((each) => toRow(each, isObserved))
    await printObject(
      call,
      { applicationCount: rows.length },
      { clients: rows, findings: findings.map(toFindingRow) },
    )
    const exitCode = reportWarnings(call, gaps)
    if (!isObserved)
      call.terminal.note('For `loupe cluster --ephemeral`, pass --control-port to both commands.')
    if (!call.flags.check) return 0
    return findings.some(({ severity }) => severity === 'serious') ? EXIT_CODES.failed : exitCode
  },
})

export const clients: CommandGroup = {
  usage: 'clients',
  summary: 'see what applications do on a local cluster, and what is wrong with them',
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
        const { principals, settings, findings, errors, events, gaps } = application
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
          },
        )
        return reportWarnings(call, gaps)
      },
    }),
    readCommand({
      usage: 'requests <client>',
      summary: 'list the newest requests of an application',
      examples: ['clients requests billing'],
      flags: LAB_FLAGS,
      run: async (call) => {
        const { requests, gaps } = await labOfCall(call).clients.requests({ client: call.args[0] ?? '' })
        await printRows(
          call,
          ['time', 'brokerId', 'api', 'topic', 'group', 'recordCount', 'problem', 'durationMs'],
          requests.map((request) => ({ ...request, time: new Date(request.atMs).toISOString() })),
        )
        return reportWarnings(call, gaps)
      },
    }),
    clusterCommand({
      usage: 'acls <client>',
      summary: 'print the least permissions that an application has used, as a file for loupe apply',
      examples: ['clients acls billing --as Role'],
      flags: { ...LAB_FLAGS, as: choiceFlag('the kind of the file', AclFileKind.options, 'KafkaUser') },
      run: async (call) => {
        const { formatPermissions } = await import('../../services/config-files/format-permissions.ts') // it loads YAML
        const application = await labOfCall(call).clients.describe(call.args[0] ?? '')
        await call.terminal.print(formatPermissions(application, call.flags.as))
        return reportWarnings(call, application.gaps)
      },
    }),
    changeCommand({
      usage: 'survive <client>',
      summary: 'run faults against a running application; exit code 1 after damage or an incomplete run',
      examples: ['clients survive billing --fault lost-answer --yes'],
      flags: {
        ...LAB_FLAGS,
        fault: listFlag('NAME', `one of ${SURVIVAL_FAULTS.join(', ')} (default: all)`),
        timeout: integerFlag('the seconds to wait for traffic and for each recovery (default: 120)', {
          min: 1,
          max: 600,
        }),
      },
      run: async (call) => {
        const {
          args: [client = ''],
          flags,
          terminal,
        } = call
        const faults =
          flags.fault.length === 0
            ? SURVIVAL_FAULTS
            : flags.fault.map((text) => parseChoice(text, SURVIVAL_FAULTS, '--fault'))
        const confirmation = await confirmPlan(call, {
          rows: faults.map((fault) => ({ client, fault })),
          notes: [SURVIVAL_NOTICE],
          objectName: call.connection.name,
        })
        if (confirmation === null) return 0
        terminal.note(`Each fault starts when ${client} writes or reads. Ctrl-C stops the run.`)
        const run = await labOfCall(call, confirmation).clients.survive(client, {
          faults,
          timeoutMs: flags.timeout && flags.timeout * SECOND_MS,
        })
        await printRows(
          call,
          ['fault', 'verdict', 'duplicateCount', 'readAgainCount', 'recoveryMs', 'done', 'seen'],
          run.rows,
        )
        terminal.note(run.summary)
        terminal.note(`A broker cannot know: ${run.unknowns.join(' ')}`)
        return run.verdict === 'not-safe' || run.verdict === 'incomplete' ? EXIT_CODES.failed : 0
      },
    }),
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
    fix: fixes.map(({ library, setting }) => `${library}: ${setting}`).join(' | '),
  }
}
