import { formatInteger, plural } from '#broker/data'
import type { CopySpeed, TopicTarget } from '#contract/kafka/copy'
import { MAX_SKIPPED_RECORDS } from '#contract/kafka/copy'
import { ExportFields } from '../../domain/copy/export-fields.tsx'
import { Badge } from '../../ui/badge.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { type SectionProps, TopicFields } from './form-parts.tsx'

const DEFAULT_RATE = 1_000

export function TargetSection(props: SectionProps) {
  const { draft, plan, onChange } = props
  const options = [
    { value: 'topic', label: 'Topic' },
    { value: 'file', label: 'File' },
  ] as const
  return (
    <Section
      title="To"
      remark={plan?.topic?.isNew && <Badge>New topic</Badge>}
      aside={
        <Segmented
          label="Target"
          value={draft.targetType}
          options={options}
          onChange={(targetType) => onChange({ targetType })}
        />
      }
    >
      {draft.targetType === 'topic' ? (
        <TopicTargetFields {...props} />
      ) : (
        <ExportFields target={draft.fileTarget} onChange={(fileTarget) => onChange({ fileTarget })} />
      )}
    </Section>
  )
}

function TopicTargetFields({ draft, plan, onChange }: SectionProps) {
  const target = draft.topicTarget
  const change = (part: Partial<TopicTarget>) => onChange({ topicTarget: { ...target, ...part } })
  const topic = plan?.topic ?? null
  const automaticLabel =
    topic === null || target.partitioning !== 'auto'
      ? 'Automatic'
      : `${topic.partitioning === 'same' ? 'The same' : 'By key'}, ${plural(topic.partitionCount, 'partition')}`
  return (
    <>
      <TopicFields value={target} placeholder="Existing or new" onChange={change} />
      {/* The columns of a table decide these, in the source. */}
      {(!plan?.file?.types?.length || target.partitioning !== 'auto' || target.timestamps !== 'keep') && (
        <div className="copy-pair">
          <SelectField
            label="Partition"
            value={target.partitioning}
            options={[
              { value: 'auto', label: automaticLabel },
              { value: 'same', label: 'Always the same' },
              { value: 'key', label: 'Always by key' },
            ]}
            onChange={(partitioning) => change({ partitioning })}
          />
          <SelectField
            label="Timestamp"
            value={target.timestamps}
            options={[
              { value: 'keep', label: 'Keep the original' },
              { value: 'now', label: 'The current time' },
            ]}
            onChange={(timestamps) => change({ timestamps })}
          />
        </div>
      )}
      <Fold title="Schemas, partitions and transactions" mustBeOpen={typeof plan?.problem === 'string'}>
        <div className="copy-pair">
          <SelectField
            label="Schemas"
            value={target.schemas}
            options={[
              { value: 'map', label: draft.sourceType === 'topic' ? 'Map the ids' : 'Encode for the target' },
              { value: 'keep', label: 'Keep the bytes' },
              { value: 'json', label: 'Write plain JSON' },
            ]}
            onChange={(schemas) => change({ schemas })}
          />
          <TextField
            label="Subject"
            isData
            value={target.subject ?? ''}
            placeholder={`${target.topic || 'topic'}-value`}
            onChange={(subject) => change({ subject: subject.trim() || undefined })}
          />
          <NumberField
            label="Partitions of a new topic"
            value={target.partitionCount ?? null}
            min={1}
            max={10_000}
            onChange={(count) => change({ partitionCount: count ?? undefined })}
          />
          <Checkbox
            label="Use transactions"
            isChecked={target.usesTransactions}
            onChange={(usesTransactions) => change({ usesTransactions })}
          />
        </div>
      </Fold>
    </>
  )
}

export function SpeedSection({
  speed,
  isStarted,
  onChange,
}: {
  readonly speed: CopySpeed
  readonly isStarted: boolean
  readonly onChange: (speed: CopySpeed) => void
}) {
  const options = [
    { value: 'full', label: 'Full speed' },
    { value: 'rate', label: 'At most' },
    { value: 'recorded', label: 'As recorded' },
  ] as const
  return (
    <Section
      title="Speed"
      help={`${speed.type === 'recorded' ? 'Keeps the time between the records' : 'Counts written records'}. You can change the speed during the copy.`}
    >
      <div className="row" data-choice>
        <Segmented
          label="Speed"
          value={speed.type}
          options={options}
          onChange={(type) => onChange(type === 'rate' ? { type, recordsPerSecond: DEFAULT_RATE } : { type })}
        />
        {speed.type === 'rate' && (
          <>
            <NumberField
              ariaLabel="Records per second"
              className="fill"
              value={speed.recordsPerSecond}
              min={1}
              isRequired
              waitsForEnter={isStarted}
              onChange={(recordsPerSecond) => onChange({ type: 'rate', recordsPerSecond })}
            />
            <span className="muted">rec/s</span>
          </>
        )}
      </div>
    </Section>
  )
}

export function FailureSection({
  maxSkipped,
  onChange,
}: {
  readonly maxSkipped: number
  readonly onChange: (maxSkipped: number) => void
}) {
  const options = [...new Set([0, 100, MAX_SKIPPED_RECORDS, maxSkipped])].map((count) => ({
    value: String(count),
    label: count === 0 ? 'Stop' : `Skip it and list it; stop after ${formatInteger(count)}`,
  }))
  return (
    <Section title="If a record fails">
      <SelectField
        ariaLabel="If a record fails"
        value={String(maxSkipped)}
        options={options}
        onChange={(count) => onChange(Number(count))}
      />
    </Section>
  )
}
