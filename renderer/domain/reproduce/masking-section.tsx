import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import type { ExactCopyPlan, MaskingPreview } from '#contract/exact-copy'
import { formatPlace, splitField } from '#contract/logic/describe-copy'
import { formatInteger, plural } from '#contract/logic/format-number'
import { useClient } from '../../bridge/client-context.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button, LinkButton } from '../../ui/button.tsx'
import { DialogProblem } from '../../ui/dialog.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { Checkbox, TextField } from '../../ui/text-field.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import type { DraftProps } from './reproduce-draft.ts'

const MAX_SAMPLE_ROWS = 8
const MAX_NAMED_FIELDS = 6
const MAX_NAMED_RECORDS = 3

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
      {!draft.isMasked && <StateDot tone="bad" label="Nothing. All records leave the source as they are." />}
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
              help="They may be the bug, but no rule can mask them. Otherwise they are replaced."
              isChecked={draft.keepsUndecodable}
              onChange={(keepsUndecodable) => onChange({ keepsUndecodable })}
            />
          )}
          <UnmaskedFields fields={data.unmaskedFields} />
          <p className="muted">
            Masking changes {formatInteger(data.maskedCount)} of {data.isComplete ? '' : 'the first '}
            {plural(data.checkedCount, 'record')}. Equal values get equal replacements.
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
      {undecodable.slice(0, MAX_NAMED_RECORDS).map((record) => (
        <p key={formatPlace(record)} className="secondary">
          <span className="mono">{formatPlace(record)}</span> {record.reason}
        </p>
      ))}
    </div>
  )
}

/** A new rule is saved in Settings, and applies to all connections. */
function UnmaskedFields({ fields }: { readonly fields: readonly string[] }) {
  const client = useClient()
  const { maskingRules } = useSettings().settings
  const [isOpen, setIsOpen] = useState(false)
  const [name, setName] = useState('')
  const addRule = useMutation({
    mutationFn: (field: string) =>
      client.settings.update({
        maskingRules: { ...maskingRules, fields: [...new Set([...maskingRules.fields, field])] },
      }),
    onSuccess: () => setName(''),
  })
  if (fields.length === 0) return <StateDot tone="good" label="A rule applies to every field." />
  const paths = [...new Set(fields.map((field) => splitField(field).path))]
  const add = () => name.trim() !== '' && addRule.mutate(name.trim())
  return (
    <div className="reproduce-finding">
      <StateDot
        tone="notice"
        label={`${plural(fields.length, 'field')} with no rule will leave the source unmasked.`}
      />
      {!isOpen && (
        <p className="secondary">
          <span className="mono">{paths.slice(0, MAX_NAMED_FIELDS).join(', ')}</span>
          {paths.length > MAX_NAMED_FIELDS && ' and more'}
        </p>
      )}
      <p>
        <LinkButton aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          {isOpen ? 'Hide the fields' : 'Review the fields, or add a masking rule'}
        </LinkButton>
      </p>
      {isOpen && (
        <>
          <ul className="reproduce-field-list">
            {fields.map(splitField).map(({ topic, path }) => (
              <li key={`${topic}:${path}`} className="row">
                <span className="mono truncate fill">{path}</span>
                <span className="muted truncate">{topic}</span>
                {path !== 'key' && path !== 'value' && (
                  <LinkButton aria-label={`Mask ${path}`} onClick={() => addRule.mutate(toRule(path))}>
                    Mask
                  </LinkButton>
                )}
              </li>
            ))}
          </ul>
          <div className="row">
            <TextField
              ariaLabel="Name of a field to mask"
              className="fill"
              placeholder="A name such as *street*"
              isData
              value={name}
              onChange={setName}
              onKeyDown={(event) => event.key === 'Enter' && add()}
            />
            <Button onClick={add}>Add the rule</Button>
          </div>
          <p className="muted">Rules are saved in Settings. A plain key or value needs a pattern there.</p>
        </>
      )}
      {addRule.isError && <DialogProblem>{errorMessage(addRule.error)}</DialogProblem>}
    </div>
  )
}

/** A rule names a field at any depth, or a header. */
function toRule(path: string): string {
  return path.startsWith('header ')
    ? path.slice('header '.length)
    : (path.split('.').findLast((name) => name !== '*') ?? path)
}
