/** The sampled records of a copy: each before and after the rules, or all in a table. */

import { type ReactNode, useCallback, useMemo, useState } from 'react'
import type { CopyPlan, CopySpec, SampleRecord } from '#contract/kafka/copy'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { MAX_DATE_MS } from '#contract/values'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { RecordTable } from '../../domain/records/table/record-table.tsx'
import { toPayload, toRow } from '../../domain/records/table/text-row.ts'
import { RecordChange, SampleStepper } from '../../domain/records/view/record-change.tsx'
import { formatDateTime } from '../../lib/format-time.ts'
import type { Column } from '../../ui/data-table/columns.ts'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'

const VIEWS = [
  { value: 'record', label: 'Record' },
  { value: 'table', label: 'Table' },
] as const

interface CopyPreviewProps {
  readonly rows: CopyPlan['rows']
  readonly spec: CopySpec
  /** True while the rows are those of an earlier `spec`. */
  readonly isOutdated: boolean
  /** Follows the records. */
  readonly children: ReactNode
}

export function CopyPreview({ rows, spec, isOutdated, children }: CopyPreviewProps) {
  const { timeZone } = useSettings().settings
  const [chosenView, setView] = useState<'record' | 'table' | null>(null)
  const [chosenIndex, setIndex] = useState(0)
  const rulesText = JSON.stringify(spec.rules)
  const [previewedRules, setPreviewedRules] = useState(rulesText)
  if (!isOutdated && previewedRules !== rulesText) setPreviewedRules(rulesText)
  const hasRules = spec.rules.length > 0
  const view = chosenView ?? (hasRules ? 'record' : 'table')
  const index = Math.min(chosenIndex, rows.length - 1)
  // The rows of other rules would say "Nothing changes" of a new mask.
  const isPending = isOutdated && previewedRules !== rulesText
  const row = isPending ? undefined : rows[index]
  const withTime = ({ timestampMs: ms, ...record }: SampleRecord) => ({
    ...record,
    time:
      ms === null
        ? '(the time of writing)'
        : Number(ms) >= 0 && Number(ms) <= MAX_DATE_MS
          ? formatDateTime(Number(ms), timeZone)
          : String(ms),
  })
  return (
    <section className="copy-preview" aria-label="Preview">
      <header className="page-toolbar">
        <h2>Preview</h2>
        <span className="fill muted truncate">
          {spec.source.type === 'topic' ? 'Newest matches' : 'First rows'}. Nothing is written.
        </span>
        {row && view === 'record' && <SampleStepper index={index} count={rows.length} onChange={setIndex} />}
        {row && <Segmented label="Show the preview as" value={view} options={VIEWS} onChange={setView} />}
      </header>
      {row &&
        (view === 'record' ? (
          <RecordChange before={withTime(row.before)} after={withTime(row.after)} />
        ) : (
          <SampleTable
            // Other rules or choices can give other fields.
            key={JSON.stringify(rows)}
            rows={rows}
            onOpen={(position) => {
              setIndex(position)
              setView('record')
            }}
          />
        ))}
      {isPending ? <Skeleton /> : children}
    </section>
  )
}

function SampleTable({
  rows,
  onOpen,
}: Pick<CopyPreviewProps, 'rows'> & { readonly onOpen: (index: number) => void }) {
  const tableRows = useMemo(
    () =>
      rows.map(({ after: { timestampMs, key, value, headers } }, offset) =>
        toRow({
          partition: 0,
          offset,
          timestampMs: timestampMs ?? -1,
          key: toPayload(key),
          value: toPayload(value),
          headerCount: headers.length,
        }),
      ),
    [rows],
  )
  const hasTimes = rows.some(({ after }) => after.timestampMs !== null)
  // A record has neither a position nor a size before it is written.
  const arrange = useCallback(
    (columns: readonly Column<RecordPreview>[]) => [
      ...columns.filter(({ id }) => !['record', 'timestamp', 'size', 'schema'].includes(id)),
      ...columns.filter(({ id }) => hasTimes && id === 'timestamp'),
    ],
    [hasTimes],
  )
  return (
    <RecordTable
      label="Records to write"
      storageKey="copy-preview"
      rows={tableRows}
      formats={AUTOMATIC_FORMATS}
      hidesConstants={false}
      showsAllFields
      arrange={arrange}
      csv={false}
      onOpen={({ offset }) => onOpen(offset)}
    />
  )
}
