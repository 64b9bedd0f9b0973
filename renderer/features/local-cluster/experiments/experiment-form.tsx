import { z } from 'zod'
import { Experiment, Fault, type Load } from '#contract/kafka/experiments'
import { Button } from '../../../ui/button.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Checkbox } from '../../../ui/fields/text-field.tsx'
import { QUESTIONS, SAFE_LOAD } from './questions.ts'
import { FAULT_LABELS, settingName } from './report-text.ts'

const TypedNumber = z.number().nullable()

/** An experiment whose numbers can be empty or out of range. */
export const Draft = Experiment.extend({
  faultSeconds: TypedNumber,
  rackDelayMs: TypedNumber,
  recordsPerSec: TypedNumber,
})
export type Draft = z.infer<typeof Draft>

const NUMBER_FIELDS = [
  ['faultSeconds', 'Fault lasts (s)'],
  ['rackDelayMs', 'Delay between racks (ms)'],
  ['recordsPerSec', 'Records per second'],
] as const

export function ExperimentForm({
  draft,
  onChange,
}: {
  readonly draft: Draft
  readonly onChange: (draft: Draft) => void
}) {
  const { loads } = draft
  return (
    <div className="experiment-form">
      <div className="experiment-row">
        <span className="muted">Start from a question</span>
        {Object.entries(QUESTIONS).map(([question, experiment]) => (
          <Button key={question} isSmall onClick={() => onChange(experiment)}>
            {question}
          </Button>
        ))}
        <span className="fill" />
        <Checkbox
          label="Compare two settings"
          isChecked={loads.length > 1}
          onChange={(isChecked) =>
            onChange({ ...draft, loads: isChecked ? [...loads, SAFE_LOAD] : loads.slice(0, 1) })
          }
        />
      </div>
      <div className="experiment-columns">
        <SelectField
          label="Fault"
          value={draft.fault}
          options={Fault.options.map((value) => ({ value, label: FAULT_LABELS[value] }))}
          onChange={(fault) => onChange({ ...draft, fault })}
        />
        {NUMBER_FIELDS.map(([name, label]) => (
          <NumberField
            key={name}
            label={label}
            value={draft[name]}
            error={Experiment.shape[name].safeParse(draft[name]).error?.issues[0]?.message}
            onChange={(value) => onChange({ ...draft, [name]: value })}
          />
        ))}
      </div>
      <div className="experiment-columns">
        {loads.map((load, index) => (
          <LoadFields
            key={settingName(index)}
            name={settingName(index)}
            load={load}
            onChange={(change) => onChange({ ...draft, loads: loads.with(index, { ...load, ...change }) })}
          />
        ))}
      </div>
    </div>
  )
}

interface LoadFieldsProps {
  readonly name: string
  readonly load: Load
  readonly onChange: (change: Partial<Load>) => void
}

/** Idempotence needs acks=all, so each of the two fields adjusts the other. */
function LoadFields({ name, load, onChange }: LoadFieldsProps) {
  return (
    <div className="experiment-row" role="group" aria-label={name}>
      <strong>{name}</strong>
      acks
      <Segmented
        label="acks"
        value={load.acks}
        options={(['0', '1', 'all'] as const).map((value) => ({ value, label: value }))}
        onChange={(acks) => onChange({ acks, isIdempotent: load.isIdempotent && acks === 'all' })}
      />
      min.insync.replicas
      <Segmented
        label="min.insync.replicas"
        value={String(load.minInSyncReplicas)}
        options={['1', '2', '3'].map((value) => ({ value, label: value }))}
        onChange={(count) => onChange({ minInSyncReplicas: Number(count) })}
      />
      <Checkbox
        label="Idempotent"
        isChecked={load.isIdempotent}
        onChange={(isIdempotent) => onChange({ isIdempotent, acks: 'all' })}
      />
    </div>
  )
}
