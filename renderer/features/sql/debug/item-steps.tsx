import { ArrowRight, Check, Circle } from 'lucide-react'
import { formatDuration, formatInteger } from '#broker/data'
import type { StageTrace } from '#contract/kafka/stream-debug'
import type { Stage } from '#contract/types/query-stages'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { describeDrop, type TimeText, textOfKey } from './debug-text.ts'
import { FieldList, MissText, useTimeText } from './record-parts.tsx'

const TITLES: Partial<Record<Stage['kind'], string>> = { source: 'Read', sink: 'Write' }

interface ItemStepsProps {
  readonly traces: readonly StageTrace[]
  readonly stages: readonly Stage[]
  readonly shownCount: number
}

/** What each stage did with the current item. */
export function ItemSteps({ traces, stages, shownCount }: ItemStepsProps) {
  return (
    <ol className="debug-steps" aria-label="Steps of this record" tabIndex={0}>
      {traces.map((trace, position) => {
        const stage = stages.find(({ id }) => id === trace.stageId)
        const isCurrent = position === shownCount - 1
        const Icon = isCurrent ? ArrowRight : position < shownCount ? Check : Circle
        return (
          stage && (
            <li
              key={stage.id}
              ref={isCurrent ? (element) => element?.scrollIntoView({ block: 'nearest' }) : null}
              aria-current={isCurrent ? 'step' : undefined}
            >
              <Icon size={13} aria-hidden="true" data-done={position < shownCount} />
              <strong>{TITLES[stage.kind] ?? stage.title}</strong>
              <div>
                {position < shownCount ? (
                  <StageDetails stage={stage} trace={trace} />
                ) : (
                  <span className="muted">Not run yet</span>
                )}
              </div>
            </li>
          )
        )
      })}
    </ol>
  )
}

function StageDetails({ stage, trace }: { readonly stage: Stage; readonly trace: StageTrace }) {
  const timeText = useTimeText()
  const { input, outputs, drops, errors, changes, miss, omittedCount } = trace
  const showsRows = ['source', 'join', 'map', 'sink'].includes(stage.kind)
  const summary = summarize(stage, trace, timeText)
  const labelOf = ({ key, window }: StageTrace['outputs'][number]) =>
    `${textOfKey(key)}${window === null ? '' : `, ${timeText(window.startMs)} to ${timeText(window.endMs)}`}`
  // The lists of a trace never change, so the position identifies an entry.
  return (
    <>
      {summary !== null && <p>{summary}</p>}
      {[...drops.entries()].map(([id, drop]) => (
        <p key={id} data-tone="notice">
          Dropped. {describeDrop(drop, stage, timeText)}
        </p>
      ))}
      {miss !== null && (
        <p>
          <MissText miss={miss} timestampMs={input?.timestampMs ?? 0} />
        </p>
      )}
      {[...errors.entries()].map(([id, { message }]) => (
        <p key={id} data-tone="notice">
          An expression became NULL: {message}
        </p>
      ))}
      {[...(showsRows ? outputs : []).entries()].map(([id, output]) => (
        <p key={id}>
          {(stage.kind === 'sink' || stage.kind === 'map') && (
            <span className="secondary">{labelOf(output)}: </span>
          )}
          <FieldList
            fields={stage.kind === 'source' && output.value ? [...output.key, ...output.value] : output.value}
          />
        </p>
      ))}
      {[...changes.entries()].map(([id, { before, after }]) =>
        stage.kind === 'join' || stage.kind === 'sink' ? null : (
          <PlainTable key={id} className="debug-change">
            <thead>
              <tr>
                <th>State of {labelOf(after)}</th>
                {(after.value ?? before)?.map(({ name }) => (
                  <th key={name}>{name}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {Object.entries({ Before: before, After: after.value }).map(([label, fields]) => (
                <tr key={label}>
                  <th>{label}</th>
                  {fields?.map(({ name, value }) => <td key={name}>{value ?? 'NULL'}</td>) ?? (
                    <td className="muted">no row</td>
                  )}
                </tr>
              ))}
            </tbody>
          </PlainTable>
        ),
      )}
      {omittedCount > 0 && <p className="secondary">And {formatInteger(omittedCount)} more.</p>}
    </>
  )
}

function summarize({ kind, detail }: Stage, trace: StageTrace, timeText: TimeText): string | null {
  const {
    outputs: [output],
    changes,
    drops,
    partition,
    streamTimeMs,
    miss,
  } = trace
  if (kind === 'source' && output !== undefined) {
    const behindMs = streamTimeMs - output.timestampMs
    return `Partition ${partition}, offset ${output.origins[0]?.offset}, time ${timeText(output.timestampMs)}${behindMs > 0 ? `, ${formatDuration(behindMs)} behind stream time` : ''}`
  }
  if (kind === 'repartition' && output !== undefined)
    return `The key is now ${textOfKey(output.key)}, in partition ${partition}.`
  if (kind === 'filter' && output !== undefined)
    return output.value === null ? 'The row is deleted from the result.' : `${detail} is true.`
  if (kind === 'join' && output !== undefined)
    return miss === null ? null : 'There is no matching row, so the columns from the other side are NULL.'
  if (kind === 'join' && changes.length > 0 && drops.length === 0)
    return 'The join keeps the record until its window closes.'
  if (kind !== 'aggregate' || drops.length > 0) return null
  if (changes.length === 0)
    return `Closes ${trace.outputs.map(({ key, window }) => `${textOfKey(key)}, ${timeText(window?.startMs ?? -1)}`).join('; ')}.`
  return output === undefined ? 'The result is emitted when its window closes.' : null
}
