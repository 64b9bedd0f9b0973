/** Prints each row of a survival run as soon as it has its verdict, so that a stopped job keeps the finished rows. */
import { setTimeout as sleep } from 'node:timers/promises'
import { describeLibrary, type SurvivalRow, type SurvivalRun } from '#broker/model'
import { createLineFormatter, formatCsvLine, type OutputCall, toHeading } from '../terminal/output.ts'

const POLL_INTERVAL_MS = 250
const NUMBER_FIELDS = ['duplicateCount', 'readAgainCount', 'recoveryMs'] as const
/** A table cannot wait for its longest cells. These texts set the widths of their columns. */
const WIDEST_CELLS: Readonly<Record<string, string>> = {
  fault: 'registry-outage',
  verdict: 'never-recovered',
  done: 'Wrote one request, and lost its answer.',
}

interface RunSource {
  /** The newest first. */
  readonly listRuns: () => Promise<readonly SurvivalRun[]>
  readonly start: () => Promise<SurvivalRun>
}

/** Starts the run, and returns its result. The JSON array is closed also after a failure or a stop. */
export async function printSurvivalRows(
  call: OutputCall,
  { listRuns, start }: RunSource,
): Promise<SurvivalRun> {
  const [previous] = await listRuns()
  let printedCount = 0
  const printFinished = async ({ rows }: SurvivalRun) => {
    for (const row of rows.slice(printedCount)) {
      if (row.verdict === 'waiting' || row.verdict === 'running') return
      printedCount += 1
      await printRow(call, row, printedCount === 1)
    }
  }
  const running = start()
  running.catch(() => {}) // the race below throws the error
  try {
    for (;;) {
      const run = await Promise.race([running, sleep(POLL_INTERVAL_MS, null)])
      // After a failure of this request, the next one or the result has the rows.
      const [current] = run === null ? await listRuns().catch(() => []) : [run]
      if (current !== undefined && current.startedAtMs !== previous?.startedAtMs) await printFinished(current)
      if (run !== null) return run
    }
  } finally {
    if (call.flags.format === 'json' && printedCount > 0) await call.terminal.print('\n]\n')
  }
}

async function printRow(call: OutputCall, row: SurvivalRow, isFirst: boolean): Promise<void> {
  const { flags, terminal } = call
  const report = {
    ...row,
    inputCount: row.audit?.inputCount ?? null,
    lostCount: row.audit?.lostCount ?? null,
    lostRecords: (row.audit?.records ?? []).flatMap(({ outcome, topic, partition, offset }) =>
      outcome === 'lost' ? `${topic}-${partition}@${offset}` : [],
    ),
    explanation: row.loss && `${row.loss.sentence} ${row.loss.advice}`,
  }
  const numbers = [...NUMBER_FIELDS, 'inputCount', 'lostCount'] as const
  const fields = ['fault', 'verdict', ...numbers, 'done', 'seen'] as const
  const cells = fields.map((field) => report[field])
  if (flags.format === 'json') {
    const entries = [...fields, 'lostRecords' as const, 'explanation' as const].map((field) => [
      field,
      report[field],
    ])
    const json = JSON.stringify(Object.fromEntries(entries), null, 2).replace(/^/gm, '  ')
    await terminal.print(`${isFirst ? '[' : ','}\n${json}`)
  } else if (flags.format === 'csv')
    await terminal.print(`${isFirst ? formatCsvLine(call, fields) : ''}${formatCsvLine(call, cells)}`)
  else {
    const headings = fields.map(toHeading)
    const formatLine = createLineFormatter(
      [headings, fields.map((field) => WIDEST_CELLS[field] ?? '')],
      fields.map((field) => numbers.some((each) => each === field)),
    )
    await terminal.print(
      `${isFirst ? formatLine(headings) : ''}${formatLine(cells.map((cell) => String(cell ?? '-')))}`,
    )
  }
  const settings = row.fixes.map((fix) => `${describeLibrary(fix)}: ${fix.setting}`).join(' | ')
  const advice = [report.explanation, settings && `To prevent it: ${settings}`].filter(Boolean).join(' ')
  if (advice !== '') terminal.note(`${row.fault}: ${advice}`)
}
