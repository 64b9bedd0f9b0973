/** The filter and the rules of a copy. Both suggest the fields of the preview. */

import { X } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { formatPercent, plural } from '#broker/data'
import { pathText } from '#logic/filter/condition'
import { sampleFields } from '#logic/records/field-samples'
import type { RuleDraft } from '../../domain/copy/copy-draft.ts'
import { FilterField } from '../../domain/record-filter/filter-field.tsx'
import { cx } from '../../lib/cx.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { TextArea, TextField } from '../../ui/fields/text-field.tsx'
import { Section } from '../../ui/layout/section.tsx'
import type { SectionProps } from './form-parts.tsx'

const ACTIONS = [
  { value: 'mask', label: 'Mask, keeping the type' },
  { value: 'hash', label: 'Hash, keeping the type' },
  { value: 'remove', label: 'Remove' },
  { value: 'set', label: 'Set to' },
  { value: 'maskingRules', label: 'Masking rules of Settings' },
  { value: 'script', label: 'JavaScript' },
] as const

const SEARCH_TEXTS = { newest: null, wholeRange: 'The whole source', wholeRangeCost: '' }

export function FilterAndRules({ draft, plan, onChange }: SectionProps) {
  const { rules } = draft
  // A rule without a part has no preview, and that is when the suggestions are needed.
  const [rows, setRows] = useState(plan?.rows)
  if (plan !== undefined && plan.rows !== rows && plan.rows.length > 0) setRows(plan.rows)
  const [addedIndex, setAddedIndex] = useState<number | null>(null)
  const samples = useMemo(
    () =>
      sampleFields(
        rows?.map(({ before }) => ({
          value: { kind: /^\s*\{/.test(before.value ?? '') ? 'json' : 'text', text: before.value ?? '' },
        })) ?? [],
      ),
    [rows],
  )
  const headerNames = new Set(rows?.flatMap(({ before }) => before.headers.map(({ key }) => `header ${key}`)))
  const parts = [
    ...new Set(['key', 'value', ...samples.fields.map(({ path }) => pathText(path)), ...headerNames]),
  ]
  const { read = 0, filtered = 0 } = plan?.sample ?? {}
  const isFiltered = draft.conditions.length > 0 || draft.predicate !== ''
  return (
    <>
      <Section
        title="Filter"
        help={
          isFiltered &&
          read > 0 &&
          `Matches ${formatPercent(1 - filtered / read)} of ${plan?.sourceRecordCount.kind === 'exact' ? '' : 'a sample of '}${plural(read, 'record')}`
        }
      >
        <FilterField
          {...draft}
          getSamples={() => samples}
          texts={SEARCH_TEXTS}
          problem={null}
          onChange={({ scope: _scope, ...change }) => onChange(change)}
          onFocusRows={() => {}}
        />
      </Section>
      <Section
        title="Transform and mask"
        aside={
          <Button
            isSmall
            variant="quiet"
            className="copy-add"
            onClick={() => {
              setAddedIndex(rules.length)
              onChange({ rules: [...rules, { action: 'mask', part: '', text: '' }] })
            }}
          >
            Add a rule
          </Button>
        }
        help={describeRules(rules)}
      >
        {rules.map((rule, index) => (
          <RuleRow
            // oxlint-disable-next-line react/no-array-index-key -- A rule has no identity, and its fields have no state.
            key={index}
            rule={rule}
            number={index + 1}
            parts={parts}
            isAdded={index === addedIndex}
            onChange={(next) =>
              onChange({ rules: next === null ? rules.toSpliced(index, 1) : rules.with(index, next) })
            }
          />
        ))}
      </Section>
    </>
  )
}

/** A longer path does not fit beside the action, and gets a line of its own. */
const MAX_SHORT_PART_LENGTH = 19

interface RuleRowProps {
  readonly rule: RuleDraft
  readonly number: number
  readonly parts: readonly string[]
  /** True for the rule that the user has just added. It takes the focus. */
  readonly isAdded: boolean
  /** Null removes the rule. */
  readonly onChange: (rule: RuleDraft | null) => void
}

function RuleRow({ rule, number, parts, isAdded, onChange }: RuleRowProps) {
  const row = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isAdded) row.current?.querySelector('input')?.focus()
  }, [isAdded])
  const { action } = rule
  const hasPart = action !== 'script' && action !== 'maskingRules'
  const setText = (text: string) => onChange({ ...rule, text })
  return (
    <div
      ref={row}
      className={cx('copy-rule', hasPart && rule.part.length > MAX_SHORT_PART_LENGTH && 'copy-rule--long')}
    >
      {!hasPart ? (
        <span className="secondary">The whole record</span>
      ) : (
        <SuggestField
          ariaLabel={`Part of rule ${number}`}
          value={rule.part}
          placeholder="Field, key or header"
          suggestions={parts}
          onChange={(part) => onChange({ ...rule, part })}
        />
      )}
      <SelectField
        ariaLabel={`Action of rule ${number}`}
        value={action}
        options={ACTIONS}
        onChange={(next) => onChange({ ...rule, action: next })}
      />
      <IconButton
        isSmall
        label={`Remove rule ${number}`}
        icon={<X size={13} />}
        onClick={() => onChange(null)}
      />
      {action === 'set' && (
        <TextField
          className="copy-rule-text"
          ariaLabel={`Value of rule ${number}`}
          isData
          value={rule.text}
          placeholder="Text or JSON"
          onChange={setText}
        />
      )}
      {action === 'script' && (
        <TextArea
          className="copy-rule-text"
          ariaLabel={`Code of rule ${number}`}
          isData
          rows={3}
          value={rule.text}
          placeholder="value.amount = Math.round(value.amount / 10) * 10"
          onChange={setText}
        />
      )}
    </div>
  )
}

function describeRules(rules: readonly RuleDraft[]): string {
  if (rules.length === 0) return 'Without rules, the records arrive unchanged'
  if (rules.some(({ action }) => action === 'script'))
    return 'Assign key, value, headers or timestamp. “return false” drops the record'
  return rules.some(({ action }) => action === 'hash')
    ? 'Equal values get equal hashes, so the records can still be joined'
    : 'Rules run from top to bottom'
}
