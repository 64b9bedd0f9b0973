import { useQuery } from '@tanstack/react-query'
import { formatBytes, formatInteger, plural } from '#broker/data'
import { type ExactCopyPlan, MAX_RANGE_COUNT } from '#contract/kafka/exact-copy'
import { parseEndTime, parsePastTime } from '#logic/filter/parse-time'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { nowMs } from '../../lib/now.ts'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { Name } from '../../ui/name/name.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import { TimeField } from '../values/time-field.tsx'
import type { DraftProps } from './reproduce-draft.ts'

const MAX_SHOWN_PARTITIONS = 200
/** The part of a bar's track before the position, if there are records before it. */
const MIN_BEFORE_SHARE = 0.08
const NO_GROUP = '\0'

interface RangeSectionProps extends DraftProps {
  readonly plan: ExactCopyPlan | undefined
  readonly isGroupFixed: boolean
}

export function RangeSection({ draft, onChange, plan, isGroupFixed }: RangeSectionProps) {
  const topics = plan?.topics.filter(({ isWhole }) => !isWhole) ?? []
  const sum = (name: 'recordCount' | 'sizeBytes') => topics.reduce((total, topic) => total + topic[name], 0)
  const isPeriod = draft.range === 'period'
  const time = { timeZone: useSettings().settings.timeZone, nowMs: nowMs() }
  const count = (name: 'beforeCount' | 'afterCount', ariaLabel: string) => (
    <NumberField
      ariaLabel={ariaLabel}
      width={84}
      min={name === 'afterCount' ? 1 : 0}
      max={MAX_RANGE_COUNT}
      value={draft[name]}
      onChange={(value) => onChange({ [name]: value })}
    />
  )
  return (
    <section className="reproduce-section" aria-label="Range">
      <div className="row">
        <h3>Records</h3>
        <Segmented
          label="Range"
          value={draft.range}
          onChange={(range) => onChange({ range })}
          options={[
            {
              value: 'position',
              label: draft.record === null ? 'Around the group’s position' : 'Around the record',
            },
            { value: 'period', label: 'Of a period' },
          ]}
        />
        <span className="fill" />
        {plan && (
          <span className="nowrap">
            {plural(sum('recordCount'), 'record')}, {formatBytes(sum('sizeBytes'))}
          </span>
        )}
      </div>
      {isPeriod ? (
        <div className="row reproduce-fields">
          From
          <TimeField
            ariaLabel="From"
            time={{ timestampMs: parsePastTime(draft.since, time) }}
            value={draft.since}
            onChange={(since) => onChange({ since })}
          />
          to
          <TimeField
            ariaLabel="To"
            time={{ timestampMs: parseEndTime(draft.until, time, draft.since) }}
            placeholder="now"
            value={draft.until}
            onChange={(until) => onChange({ until })}
          />
          <Checkbox
            label="Skip late records"
            isChecked={draft.skipsLate}
            onChange={(skipsLate) => onChange({ skipsLate })}
          />
        </div>
      ) : (
        <div className="row reproduce-fields">
          Take {count('beforeCount', 'Records before')} records before it and{' '}
          {count('afterCount', 'Records from it on')}from it onward, in each partition.
        </div>
      )}
      <div className="row reproduce-fields">
        {!isGroupFixed && <GroupField draft={draft} onChange={onChange} />}
        {draft.groupId !== '' && (isPeriod || draft.record !== null) && (
          <Checkbox
            label={`Start the group at the ${isPeriod ? 'period' : 'record'}, not at its committed offsets`}
            isChecked={draft.rewindsGroup}
            onChange={(rewindsGroup) => onChange({ rewindsGroup })}
          />
        )}
      </div>
      {plan && topics.length > 0 && <RangeBars topics={topics} focus={plan.focus} />}
    </section>
  )
}

function GroupField({ draft, onChange }: DraftProps) {
  const { data } = useQuery(contractQuery(useClient(), 'groups.list', { connectionId: useConnectionId() }))
  const ids = new Set([draft.groupId, ...(data?.groups.map(({ groupId }) => groupId) ?? [])].filter(Boolean))
  return (
    <>
      Group
      <SelectField
        ariaLabel="Group"
        width={200}
        isSearchable
        value={draft.groupId || NO_GROUP}
        options={[{ value: NO_GROUP, label: 'None' }, ...[...ids].map((id) => ({ value: id, label: id }))]}
        onChange={(id) => onChange({ groupId: id === NO_GROUP ? '' : id })}
      />
    </>
  )
}

/** The positions of all partitions are on one line. A dotted end means that the log goes on. */
function RangeBars({ topics, focus }: Pick<ExactCopyPlan, 'topics' | 'focus'>) {
  const rows = topics.flatMap(({ name, partitions }) =>
    partitions.map((each) => {
      const position = each.position ?? each.startOffset
      const isFocus = name === focus?.topic && each.partition === focus.partition
      return { ...each, name, isFocus, before: position - each.startOffset, after: each.endOffset - position }
    }),
  )
  const maxBefore = Math.max(0, ...rows.map(({ before }) => before))
  const maxAfter = Math.max(1, ...rows.map(({ after }) => after))
  const beforeShare =
    maxBefore === 0 ? 0 : Math.min(0.6, Math.max(MIN_BEFORE_SHARE, maxBefore / (maxBefore + maxAfter)))
  const toWidth = (share: number) => ({ width: `${100 * share}%` })
  return (
    <div className="reproduce-ranges" tabIndex={0} role="group" aria-label="Ranges">
      <PlainTable
        label="Offsets in the copy"
        headers={['Partition', 'Around the position', 'Offsets in the copy']}
      >
        {rows.slice(0, MAX_SHOWN_PARTITIONS).map((row) => (
          <tr key={`${row.name}-${row.partition}`} data-focus={row.isFocus || undefined}>
            <td>
              <Name text={`${row.name}-${row.partition}`} />
            </td>
            <td aria-hidden="true">
              <span className="reproduce-track">
                <span style={toWidth(beforeShare * (1 - row.before / Math.max(1, maxBefore)))} />
                <span
                  className="reproduce-before"
                  data-goes-on={row.hasEarlier || undefined}
                  style={toWidth((beforeShare * row.before) / Math.max(1, maxBefore))}
                />
                <span className="reproduce-position" />
                <span
                  className="reproduce-after"
                  data-goes-on={row.hasLater || undefined}
                  style={toWidth(((1 - beforeShare) * row.after) / maxAfter)}
                />
              </span>
            </td>
            <td>
              {row.startOffset === row.endOffset
                ? `none; starts at ${formatInteger(row.startOffset)}`
                : `${formatInteger(row.startOffset)} to ${formatInteger(row.endOffset - 1)}`}
            </td>
          </tr>
        ))}
      </PlainTable>
      {rows.length > MAX_SHOWN_PARTITIONS && (
        <p className="muted">The copy has {plural(rows.length - MAX_SHOWN_PARTITIONS, 'more partition')}.</p>
      )}
    </div>
  )
}
