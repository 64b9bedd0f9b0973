import { formatInteger, plural } from '#broker/data'
import type { ExactCopyPlan, MaskingPreview } from '#contract/kafka/exact-copy'
import { describeUndecodable, formatPlace, NEVER_MASKED } from '#logic/copies/describe-copy'
import { StateDot } from '../../ui/badge.tsx'
import { DialogProblem } from '../../ui/dialog.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { CaveatNotes } from '../caveats/caveat-notes.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { ReadableFields } from './readable-fields.tsx'
import type { DraftProps } from './reproduce-draft.ts'

const MAX_SAMPLE_ROWS = 8

interface MaskingSectionProps extends DraftProps {
  readonly focus: ExactCopyPlan['focus']
  readonly preview: {
    readonly data: MaskingPreview | undefined
    readonly error: unknown
    readonly isFetching: boolean
  }
}

export function MaskingSection({
  draft,
  onChange,
  focus,
  preview: { data, error, isFetching },
}: MaskingSectionProps) {
  const { isMasking } = useSettings().settings
  return (
    <section className="reproduce-section reproduce-masking" aria-label="Masking">
      <h3>What masking changes</h3>
      {!draft.isMasked && <StateDot tone="bad" label="Nothing. All records are copied unchanged." />}
      {draft.isMasked && <MaskAllChoice draft={draft} onChange={onChange} />}
      {draft.isMasked && error !== null && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      {draft.isMasked && data === undefined && isFetching && <Skeleton />}
      {draft.isMasked && data !== undefined && (
        <>
          {focus !== null && (
            <p className="secondary">
              {draft.record === null ? 'The group is furthest behind at' : 'The record is'}{' '}
              <span className="mono">{formatPlace(focus)}</span>.
            </p>
          )}
          <Sample sample={data.sample} />
          {data.undecodableCount > 0 && <Undecodable preview={data} />}
          {(data.undecodableCount > 0 || !data.isComplete) && (
            <Checkbox
              label="Keep the bytes that cannot be decoded"
              help="These bytes may be the cause of the bug, but no rule can mask them. If you do not keep them, they are replaced."
              isChecked={draft.keepsUndecodable}
              onChange={(keepsUndecodable) => onChange({ keepsUndecodable })}
            />
          )}
          <ReadableFields draft={draft} onChange={onChange} preview={data} />
          <CaveatNotes caveats={data.caveats} />
          <p className="muted">
            Masking changes {formatInteger(data.maskedCount)} of {data.isComplete ? '' : 'the first '}
            {plural(data.checkedCount, 'record')}. Equal values are replaced with the same placeholder.{' '}
            {NEVER_MASKED}
          </p>
        </>
      )}
      {(!isMasking || !draft.isMasked) && (
        <Checkbox
          label="Copy without masking"
          isChecked={!draft.isMasked}
          onChange={(isOff) => onChange({ isMasked: !isOff })}
        />
      )}
    </section>
  )
}

function MaskAllChoice({ draft, onChange }: DraftProps) {
  const masksAll = draft.exceptFields !== null
  return (
    <>
      <Checkbox
        label="Mask everything except the fields that I name"
        help={
          draft.target === 'file' && !masksAll
            ? 'Recommended for a file that you may share with others.'
            : undefined
        }
        isChecked={masksAll}
        onChange={(isOn) => onChange({ exceptFields: isOn ? [] : null })}
      />
      {masksAll && (
        <Checkbox
          label="Also mask the names that no schema defines"
          isChecked={draft.masksNames}
          onChange={(masksNames) => onChange({ masksNames })}
        />
      )}
    </>
  )
}

function Sample({ sample }: Pick<MaskingPreview, 'sample'>) {
  if (sample.length === 0) return null
  return (
    <PlainTable
      label="Fields of the record"
      headers={['Field', 'In the source', 'In the copy']}
      className="reproduce-sample"
    >
      {sample.slice(0, MAX_SAMPLE_ROWS).map(({ field, source, copy, isMasked }, index) => (
        <tr key={index} className="mono">
          <td title={field}>{field}</td>
          <td title={source ?? 'Masking is on'}>{source ?? '••••'}</td>
          <td title={copy}>{isMasked ? <mark>{copy}</mark> : <span className="secondary">{copy}</span>}</td>
        </tr>
      ))}
    </PlainTable>
  )
}

function Undecodable({ preview: { undecodable, undecodableCount } }: { readonly preview: MaskingPreview }) {
  return (
    <div className="reproduce-finding">
      <StateDot tone="bad" label={`${plural(undecodableCount, 'record')} cannot be decoded.`} />
      <div
        className="reproduce-field-list secondary"
        role="group"
        aria-label="Records that cannot be decoded"
        tabIndex={0}
      >
        {describeUndecodable(undecodable).map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
    </div>
  )
}
