/** `loupe audit` */

import { SECOND_MS } from '#broker/base'
import { ALLOWABLE_OUTCOMES, AUDIT_OUTCOMES, describeOffsets } from '#broker/model'
import { MAX_LISTED_AUDIT_RECORDS } from '#contract/kafka/audit'
import { UsageError } from '../../flags/options.ts'
import { readCommand } from '../command.ts'
import { integerFlag, listFlag, parseAsUsage, parseChoice, textFlag } from '../flags.ts'
import { AUDIT_RULE_FLAGS, readAuditRule } from '../lab/audit-flags.ts'
import { runAudit } from '../lab/run-audit.ts'
import { parseTimeText } from '../records/read-records.ts'
import { printRows } from '../terminal/output.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

const SECONDS = { min: 0, max: 3_600, placeholder: 'SECONDS' }

export const audit = readCommand({
  usage: 'audit',
  summary:
    'compare the input of an application with its output; the exit code is 1 unless every record is accounted for',
  examples: [
    'audit --from orders --to invoices --match "in.orderId = out.orderId"',
    'audit --from orders --to invoices --match orderId --group billing --wait 60 --allow twice',
  ],
  flags: {
    ...AUDIT_RULE_FLAGS,
    since: textFlag('TIME', 'audit only newer records'),
    wait: integerFlag(
      'wait this long for the application to reach the remaining inputs (default: 0)',
      SECONDS,
    ),
    grace: integerFlag(
      'how long to wait for an output after the application has passed its input (default: 10)',
      SECONDS,
    ),
    allow: listFlag('OUTCOME', 'an outcome that does not count as a failure, such as twice or removed'),
    list: listFlag(
      'OUTCOME',
      `list only these records: ${AUDIT_OUTCOMES.join(', ')} (default: all but once)`,
    ),
    limit: integerFlag('the maximum number of records to list for each outcome (default: 100)', {
      min: 0,
      max: MAX_LISTED_AUDIT_RECORDS,
    }),
  },
  run: async (call) => {
    const { flags, terminal } = call
    const { from, to, ...rule } = readAuditRule(flags)
    if (from === undefined || to === undefined)
      throw new UsageError('Specify the topics with --from and --to.')
    const readOutcomes = <Outcome extends string>(name: 'allow' | 'list', choices: readonly Outcome[]) =>
      flags[name].flatMap((text) => text.split(',')).map((text) => parseChoice(text, choices, `--${name}`))
    const { since } = flags
    const {
      steps: _steps,
      stepMs: _stepMs,
      ...report
    } = await runAudit(call, {
      ...rule,
      from,
      to,
      sinceMs: since === undefined ? undefined : Number(parseAsUsage(() => parseTimeText(since))),
      waitMs: flags.wait && flags.wait * SECOND_MS,
      graceMs: flags.grace && flags.grace * SECOND_MS,
      allow: readOutcomes('allow', ALLOWABLE_OUTCOMES),
      list: flags.list.length === 0 ? undefined : readOutcomes('list', AUDIT_OUTCOMES),
      limit: flags.limit,
      onProgress: ({ step, doneRecords, totalRecords }) =>
        terminal.progress(totalRecords === 0 ? step : `${step}: ${doneRecords} of ${totalRecords} records`),
    })
    const { records, summary, counts, caveats } = report
    if (flags.format === 'json') await terminal.print(`${JSON.stringify(report, null, 2)}\n`)
    else {
      const rows = records.map((record) => ({
        ...record,
        time: new Date(record.timestampMs ?? Number.NaN).toJSON(),
      }))
      if (rows.length > 0 || flags.format === 'csv')
        await printRows(
          call,
          ['outcome', 'topic', 'partition', 'offset', 'time', 'key', 'id', 'outputCount'],
          rows,
        )
      if (flags.format === 'table') await terminal.print(`${summary}\n`)
      else terminal.note(summary)
    }
    for (const outcome of new Set(records.map((record) => record.outcome))) {
      const listedCount = records.filter((record) => record.outcome === outcome).length
      if (listedCount < counts[outcome])
        terminal.note(
          `The list shows ${listedCount} of the ${counts[outcome]} records that are ${outcome}. See --limit.`,
        )
    }
    for (const note of describeOffsets(report.partitions)) terminal.note(note)
    terminal.report(caveats)
    return report.verdict === 'accounted-for' ? 0 : EXIT_CODES.failed
  },
})
