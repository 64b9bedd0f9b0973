import { MirrorSpec } from '#contract/kafka/mirror'
import { useConnections } from '../../../domain/connection/connection-context.tsx'
import { LinkButton } from '../../../ui/button.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Checkbox, TextArea, TextField } from '../../../ui/fields/text-field.tsx'

interface MirrorFormProps {
  readonly spec: MirrorSpec
  readonly onSwap: () => void
  readonly onChange: (changes: Partial<MirrorSpec>) => void
}

export function MirrorForm({ spec, onChange, onSwap }: MirrorFormProps) {
  const options = useConnections().profiles.map(({ id, name }) => ({ value: id, label: name }))
  const text = (field: 'name' | 'sourceAlias' | 'targetAlias' | 'topics' | 'groups') => ({
    isData: true,
    value: spec[field],
    error: MirrorSpec.shape[field].safeParse(spec[field]).error?.issues[0]?.message,
    onChange: (value: string) => onChange({ [field]: value }),
  })
  // The defaults come from the names of the connections, and can be longer than a line.
  const wrappedName = (field: 'name' | 'sourceAlias' | 'targetAlias') => ({
    ...text(field),
    className: 'mirror-name-field',
    rows: 1,
    onChange: (value: string) => onChange({ [field]: value.replaceAll('\n', '') }),
  })
  const flag = (field: 'keepsTopicNames' | 'isExactlyOnce' | 'syncsGroupOffsets' | 'readsSourceOnly') => ({
    isChecked: spec[field],
    onChange: (value: boolean) => onChange({ [field]: value }),
  })
  return (
    <div className="mirror-form">
      <SelectField
        label="Source"
        value={spec.sourceId}
        options={options}
        onChange={(sourceId) => onChange({ sourceId })}
      />
      <SelectField
        label="Target"
        value={spec.targetId}
        options={options}
        onChange={(targetId) => onChange({ targetId })}
      />
      <TextArea label="Alias of the source" {...wrappedName('sourceAlias')} />
      <TextArea label="Alias of the target" {...wrappedName('targetAlias')} />
      <LinkButton onClick={onSwap}>Swap the clusters</LinkButton>
      <TextArea label="Name" {...wrappedName('name')} />
      <TextField
        label="Topics"
        placeholder="All"
        help="Names or regular expressions, separated by commas."
        {...text('topics')}
      />
      <TextField label="Groups" placeholder="All" {...text('groups')} />
      <Checkbox
        label="Keep topic names"
        help={`Otherwise, orders is copied to ${spec.sourceAlias}.orders, which also allows mirroring in the opposite direction.`}
        {...flag('keepsTopicNames')}
      />
      <Checkbox
        label="Write the group offsets to the target"
        help="Only while the group has no members on the target."
        {...flag('syncsGroupOffsets')}
      />
      <Checkbox
        label="Only read from the source"
        help="The offset-syncs topic is then stored on the target."
        {...flag('readsSourceOnly')}
      />
      <Checkbox
        label="Exactly-once"
        help="Requires a worker on the target. Consumers of the target must use read_committed."
        {...flag('isExactlyOnce')}
      />
      <TextArea
        label="Further settings"
        isData
        rows={4}
        placeholder={'tasks.max=4\nsource.cluster.bootstrap.servers=kafka:9092'}
        help="Properties for all three connectors. They override the values in the form."
        value={spec.settings}
        onChange={(settings) => onChange({ settings })}
      />
    </div>
  )
}
