import { useState } from 'react'
import { plural } from '#broker/data'
import { type MaskingPreview, NO_FIELD_LABELS } from '#contract/kafka/exact-copy'
import { arrangeFields, splitField } from '#logic/copies/describe-copy'
import { useAction } from '../../bridge/actions/use-action.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button, LinkButton } from '../../ui/button.tsx'
import { DialogProblem } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { Name } from '../../ui/name/name.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import type { DraftProps } from './reproduce-draft.ts'

interface FieldRow {
  readonly field: string
  readonly state: string
  readonly action: { readonly label: string; readonly run: () => void } | null
}

/** Lists all that stays readable. A new rule is saved in Settings, and applies to all connections. */
export function ReadableFields({
  draft,
  onChange,
  preview,
}: DraftProps & { readonly preview: MaskingPreview }) {
  const { maskingRules } = useSettings().settings
  const [isExpanded, setIsExpanded] = useState(false)
  const [name, setName] = useState('')
  const addRule = useAction({
    run: ({ client }, fields: readonly string[]) =>
      client.settings.update({
        maskingRules: { ...maskingRules, fields: [...new Set([...maskingRules.fields, ...fields])] },
      }),
  })
  const { exceptFields } = draft
  const { unmaskedFields, partlyMaskedFields, isComplete } = preview
  const isOpen = isExpanded || exceptFields !== null
  const keep = (path: string) => onChange({ exceptFields: [...new Set([...(exceptFields ?? []), path])] })
  const add = () => {
    if (name.trim() === '') return
    if (exceptFields === null) addRule.mutate([name.trim()])
    else keep(name.trim())
    setName('')
  }
  const partly = partlyMaskedFields.length === 0 ? '' : `, ${partlyMaskedFields.length} of them in part`
  return (
    <div className="reproduce-finding">
      {unmaskedFields.length === 0 ? (
        <StateDot
          tone="good"
          label={`Every value ${isComplete ? '' : 'of the checked records '}is replaced.`}
        />
      ) : (
        <StateDot
          tone="notice"
          label={`${plural(unmaskedFields.length, 'field')} will stay readable${partly}.`}
        />
      )}
      <FieldList
        isOpen={isOpen}
        rows={listRows(
          preview,
          exceptFields === null ? { mask: (path) => addRule.mutate(toRules(path)) } : { keep },
        )}
      />
      {exceptFields === null && (
        <p>
          <LinkButton aria-expanded={isOpen} onClick={() => setIsExpanded(!isOpen)}>
            {isOpen ? 'Hide the rules' : 'Review the fields, or add a masking rule'}
          </LinkButton>
        </p>
      )}
      {exceptFields !== null && exceptFields.length > 0 && (
        <p className="row reproduce-named-fields">
          <span className="muted">Except</span>
          {exceptFields.map((path) => (
            <Button
              key={path}
              isSmall
              aria-label={`Mask ${path}`}
              onClick={() => onChange({ exceptFields: exceptFields.filter((each) => each !== path) })}
            >
              {path} ×
            </Button>
          ))}
        </p>
      )}
      {isOpen && (
        <div className="row">
          <TextField
            ariaLabel={`Name of a field to ${exceptFields === null ? 'mask' : 'keep'}`}
            className="fill"
            placeholder={exceptFields === null ? 'A name such as *street*' : 'A path such as order.id'}
            isData
            value={name}
            onChange={setName}
            onKeyDown={(event) => event.key === 'Enter' && add()}
          />
          <Button onClick={add}>{exceptFields === null ? 'Add the rule' : 'Keep the field'}</Button>
        </div>
      )}
      {isOpen && exceptFields === null && (
        <p className="muted">
          Rules are saved in Settings. To mask a plain-text key or value, add a pattern there.
        </p>
      )}
      {addRule.isError && <DialogProblem>{errorMessage(addRule.error)}</DialogProblem>}
    </div>
  )
}

function FieldList({ rows, isOpen }: { readonly rows: readonly FieldRow[]; readonly isOpen: boolean }) {
  if (rows.length === 0) return null
  return (
    <ul className="reproduce-field-list" aria-label="Fields" tabIndex={0}>
      {rows.map(({ field, state, action }) => {
        const { topic, path } = splitField(field)
        return (
          <li key={field} className="row">
            <span className="fill">
              <Name text={path} />
            </span>
            <span className="muted truncate">{topic}</span>
            <span className="secondary nowrap">{state}</span>
            {isOpen && action && (
              <LinkButton aria-label={`${action.label} ${path}`} onClick={action.run}>
                {action.label}
              </LinkButton>
            )}
          </li>
        )
      })}
    </ul>
  )
}

/** With `keep`, the masked fields are listed too, so that the user can name them. */
function listRows(
  { unmaskedFields, partlyMaskedFields, keptNames, maskedFields }: MaskingPreview,
  { mask, keep }: Partial<Record<'mask' | 'keep', (path: string) => void>>,
): FieldRow[] {
  const toSet = (fields: readonly string[]) => new Set(arrangeFields(fields))
  const [readable, partly, names] = [toSet(unmaskedFields), toSet(partlyMaskedFields), toSet(keptNames)]
  const masked = toSet(keep === undefined ? [] : maskedFields)
  return [...new Set([...partly, ...readable, ...masked, ...names])].map((field) => {
    const { path } = splitField(field)
    const isField = !Object.values(NO_FIELD_LABELS).some((label) => path.endsWith(label))
    if (!readable.has(field))
      return {
        field,
        state: names.has(field) ? 'only its name stays' : 'masked',
        action: keep && isField && masked.has(field) ? { label: 'Keep', run: () => keep(path) } : null,
      }
    const hasRule = mask && isField && path !== 'key' && path !== 'value'
    return {
      field,
      state: partly.has(field) ? 'partly masked' : 'readable',
      action: hasRule ? { label: 'Mask', run: () => mask(path) } : null,
    }
  })
}

/** A rule names a field at any depth, or a header. A path does not show whether a dot is a part of the name. */
function toRules(path: string): string[] {
  if (path.startsWith('header ')) return [path.slice('header '.length)]
  const name = path.split('.').findLast((each) => each !== '*') ?? path
  return path.includes(`.${name}`) ? [name, `*.${name}`] : [name]
}
