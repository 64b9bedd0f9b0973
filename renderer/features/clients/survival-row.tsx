import { ChevronDown, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { SECOND_MS } from '#broker/base'
import { formatInteger } from '#broker/data'
import { describeLibrary, type SurvivalFault, type SurvivalRow, type SurvivalRun } from '#broker/model'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { MissingValue, Timestamp } from '../../domain/values/values.tsx'
import { StateDot, type StateTone } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import { AuditRecords } from './audit-records.tsx'
import { SettingBox } from './finding-list.tsx'

export const FAULT_TEXTS: Readonly<Record<SurvivalFault, { readonly title: string; readonly plan: string }>> =
  {
    'lost-answer': {
      title: 'Lost acknowledgement',
      plan: 'Writes the records of one request, then closes the connection without responding',
    },
    'refused-write': {
      title: 'Refused write',
      plan: 'Rejects three writes with a “not enough replicas” error',
    },
    'leader-change': {
      title: 'Leader change',
      plan: 'Moves the leadership of each partition of its topics to another replica',
    },
    'failed-commit': { title: 'Failed commit', plan: 'Refuses two of its commits' },
    rebalance: { title: 'Forced rebalance', plan: 'Removes one instance from its group' },
    crash: {
      title: 'Crash and restart',
      plan: 'To let Loupe kill and restart the application, run loupe clients survive with --command.',
    },
    redelivery: {
      title: 'Redelivery',
      plan: 'Moves its offsets back by 50 in each partition. The effects of processing these records again cannot be undone',
    },
    'registry-outage': {
      title: 'Registry outage',
      plan: 'Responds with 503 for 20 s, just as a record with a new schema id arrives',
    },
  }

export const VERDICTS: Readonly<
  Record<
    SurvivalRow['verdict'] | SurvivalRun['verdict'],
    { readonly tone: StateTone; readonly label: string }
  >
> = {
  waiting: { tone: 'unknown', label: 'Waiting' },
  running: { tone: 'busy', label: 'Running' },
  survived: { tone: 'good', label: 'Survived' },
  lost: { tone: 'bad', label: 'Lost records' },
  duplicates: { tone: 'notice', label: 'Wrote duplicates' },
  'audit-failed': { tone: 'bad', label: 'Audit not passed' },
  'cannot-tell': { tone: 'notice', label: 'Cannot tell' },
  'never-recovered': { tone: 'bad', label: 'Never came back' },
  'not-tested': { tone: 'unknown', label: 'Not tested' },
  'not-run': { tone: 'unknown', label: 'Not run' },
  'not-safe': { tone: 'bad', label: 'Not safe' },
  incomplete: { tone: 'notice', label: 'Incomplete' },
}

export const ROW_HEADERS = ['Fault', 'Result', '#In', '#Once', '#Lost', '#Twice', '#Recovered in', '']

interface ResultRowProps {
  readonly row: SurvivalRow
  readonly onOpen: (period: TimeRange) => void
  readonly onSelect: () => void
}

/** A row with a loss is open, unless the user closes it. */
export function ResultRow({ row, onOpen, onSelect }: ResultRowProps) {
  const { period, recoveryMs, audit, loss } = row
  const [isToggled, setIsToggled] = useState(false)
  const isOpen = period !== null && isToggled !== (loss !== null)
  const { title } = FAULT_TEXTS[row.fault]
  const show = (count: number | undefined) =>
    period && (count === undefined ? <MissingValue reason="not checked" /> : formatInteger(count))
  return (
    <>
      <tr>
        <th scope="row" data-wraps>
          {title}
          <small>{toVisibleText(row.done)}</small>
        </th>
        <td data-wraps>
          <StateDot {...VERDICTS[row.verdict]} />
          <small>{toVisibleText(row.seen)}</small>
        </td>
        <td data-numeric>{show(audit?.inputCount)}</td>
        <td data-numeric>{show(audit?.onceCount)}</td>
        <td data-numeric>{show(audit?.lostCount)}</td>
        <td data-numeric>{show(row.duplicateCount || audit?.twiceCount)}</td>
        <td data-numeric>
          {period && (recoveryMs === null ? 'Never' : `${(recoveryMs / SECOND_MS).toFixed(1)} s`)}
        </td>
        <td>
          {period && (
            <IconButton
              isSmall
              label={`${isOpen ? 'Hide' : 'Show'} the details of ${title}`}
              icon={isOpen ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
              onClick={() => setIsToggled(!isToggled)}
            />
          )}
        </td>
      </tr>
      {isOpen && (
        <tr>
          <td colSpan={ROW_HEADERS.length} data-wraps>
            <div className="survival-details">
              <div>
                {loss && <b>{toVisibleText(loss.sentence)}</b>}
                {loss && (
                  <ol>
                    {loss.steps.map(({ atMs, text, isCause }) => (
                      <li key={text} data-cause={isCause || undefined}>
                        <small>
                          <Timestamp ms={atMs} />
                        </small>
                        {text}
                      </li>
                    ))}
                  </ol>
                )}
                {loss && (
                  <span>
                    <b>Fix.</b> {loss.advice}
                  </span>
                )}
                {row.fixes.map((fix) => (
                  <span key={`${fix.library} ${fix.setting}`}>
                    <small>{describeLibrary(fix)}</small>
                    <SettingBox setting={fix.setting} />
                  </span>
                ))}
                <small>The brokers redelivered {formatInteger(row.readAgainCount)} of its records.</small>
                <span className="row">
                  <Button isSmall onClick={() => onOpen(period)}>
                    Requests
                  </Button>
                  {row.cause && (
                    <Button isSmall onClick={onSelect}>
                      As test
                    </Button>
                  )}
                </span>
              </div>
              {audit !== null && audit.records.length > 0 && (
                <div className="survival-records">
                  <AuditRecords records={audit.records} />
                </div>
              )}
            </div>
          </td>
        </tr>
      )}
    </>
  )
}
