/** `loupe clients survive` */

import { SECOND_MS } from '#broker/base'
import {
  DEFAULT_SURVIVAL_FAULTS,
  describeAuditRule,
  describeSurvivalEffects,
  SURVIVAL_FAULTS,
  type SurvivalRun,
} from '#broker/model'
import { UsageError } from '../../flags/options.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { changeCommand } from '../command.ts'
import { integerFlag, listFlag, parseChoice, textFlag } from '../flags.ts'
import { AUDIT_RULE_FLAGS, readAuditRule } from '../lab/audit-flags.ts'
import { LAB_FLAGS, labOfCall } from '../lab/lab-flags.ts'
import { printSurvivalRows } from '../lab/print-survival-rows.ts'
import { superviseApplication } from '../lab/supervise-application.ts'
import { EXIT_CODES, type Terminal } from '../terminal/terminal.ts'

const DEFAULT_TIMEOUT_SECONDS = 120
/** These verdicts of a row prove nothing, but give exit code 0 unless --fail-on names them. */
const UNPROVEN_VERDICTS = ['cannot-tell', 'not-tested'] as const

export const survive = changeCommand({
  usage: 'survive <client>',
  summary:
    'run faults against an application, and audit its records; the exit code is 1 after damage or an incomplete run',
  examples: [
    'clients survive billing --fault lost-answer --yes',
    'clients survive billing --command "java -jar billing.jar" --match orderId --fail-on cannot-tell --yes',
  ],
  flags: {
    ...LAB_FLAGS,
    fault: listFlag('NAME', `one of ${SURVIVAL_FAULTS.join(', ')} (default: all that are possible)`),
    timeout: integerFlag(
      `the number of seconds to wait for traffic and for each recovery (default: ${DEFAULT_TIMEOUT_SECONDS})`,
      {
        min: 1,
        max: 600,
      },
    ),
    command: textFlag('COMMAND', 'start the application with this shell command, so that Loupe can crash it'),
    'fail-on': listFlag('VERDICT', `also exit with 1 if a row is ${UNPROVEN_VERDICTS.join(' or ')}`),
    allow: listFlag(
      'OUTCOME',
      'with "twice", an application passes if it loses no records (at-least-once delivery)',
    ),
    ...AUDIT_RULE_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal, connection } = call
    const [client = ''] = call.args
    const { command } = flags
    const chosen = flags.fault.map((text) => parseChoice(text, SURVIVAL_FAULTS, '--fault'))
    if (command === undefined && chosen.includes('crash'))
      throw new UsageError('--fault crash needs --command.')
    const failing: readonly string[] = flags['fail-on']
      .flatMap((text) => text.split(','))
      .map((text) => parseChoice(text, UNPROVEN_VERDICTS, '--fail-on'))
    const allow = flags.allow.map((text) => parseChoice(text, ['twice'] as const, '--allow'))
    const possible = command === undefined ? DEFAULT_SURVIVAL_FAULTS : SURVIVAL_FAULTS
    const faults = chosen.length === 0 ? possible : chosen
    const confirmation = await confirmPlan(call, {
      rows: faults.map((fault) => ({ client, fault })),
      notes: [describeSurvivalEffects(faults)],
      objectName: connection.name,
    })
    if (confirmation === null) return 0
    terminal.note(`Each fault starts when ${client} writes or reads. Ctrl-C stops the run.`)
    const { clients } = labOfCall(call, confirmation)
    const timeoutMs = (flags.timeout ?? DEFAULT_TIMEOUT_SECONDS) * SECOND_MS
    const start = () =>
      printSurvivalRows(call, {
        listRuns: async () => clients.runs(client),
        start: () => clients.survive(client, { faults, timeoutMs, allow, rule: readAuditRule(flags) }),
      })
    const run = await (command === undefined
      ? start()
      : superviseApplication({ command, client, clients, timeoutMs, signal: terminal.signal }, start))
    printSummary(terminal, run)
    const hasPassed = run.verdict === 'survived' || run.verdict === 'cannot-tell'
    return hasPassed && !run.rows.some(({ verdict }) => failing.includes(verdict)) ? 0 : EXIT_CODES.failed
  },
})

function printSummary(terminal: Terminal, { audit, summary, unknowns }: SurvivalRun): void {
  if (audit !== null) {
    const origin =
      audit.learnedFromCount === null
        ? ''
        : `, learned from ${audit.learnedFromCount} records without faults. Change it with --match`
    terminal.note(`The audit paired ${describeAuditRule(audit.rule)}${origin}.`)
    terminal.report(audit.caveats)
  }
  terminal.note(summary)
  terminal.note(`Loupe cannot know: ${unknowns.join(' ')}`)
}
