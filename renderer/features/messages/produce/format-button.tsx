import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import { formatLabel, isWindowFormat, listFormatOptions } from '../payload-formats.ts'
import { type DraftEncoding, type PayloadDraft, type PayloadMode, withMode } from './draft.ts'
import { looksLikeJson } from './json-problem.ts'
import { defaultSubject, type SchemaPart } from './payload-schema.ts'
import { describeDirect, SchemaPicker } from './schema-picker.tsx'

export interface FormatButtonProps {
  readonly topic: string
  readonly part: SchemaPart
  readonly draft: PayloadDraft
  readonly encoding: DraftEncoding
  /** True for the generated keys of a run, which have only an encoding. */
  readonly isGenerated?: boolean
  readonly onChange: (draft: PayloadDraft) => void
}

const MODE_LABELS = { text: 'Typed', hex: 'Hex', file: 'File', empty: 'Empty', null: 'Null' } as const
const MODES: readonly PayloadMode[] = ['text', 'hex', 'file', 'empty', 'null']
const TOPIC_OPTION = { value: 'topic', label: 'As the topic shows it' } as const
const UNKNOWN_SCHEMA_LABELS = { loading: 'Loading the schema', failed: 'Schema not loaded' }

/** Names what a key or value is sent as, and lets the user change it. */
export function FormatButton(props: FormatButtonProps) {
  const { topic, part, draft, encoding, isGenerated, onChange } = props
  const { schema, format = 'text' } = encoding
  const isTyped = isGenerated || draft.mode === 'text'
  const canHaveSchema = (format === 'text' || format === 'auto') && draft.envelope === undefined
  const formatOptions = listFormatOptions(part).filter(
    ({ value }) => value !== 'auto' && value !== 'registry' && value !== 'avro-container',
  )
  return (
    <PopoverButton
      label={isTyped ? describeEncoding(props) : MODE_LABELS[draft.mode]}
      panelLabel={`Format of the ${part}`}
      title={`Format of the ${part}`}
      width={380}
    >
      {(close) => (
        // Focus the popover, because focusing a field would open its dropdown.
        <div className="schema-picker" data-autofocus tabIndex={-1}>
          {!isGenerated && (
            <Segmented
              label={part === 'key' ? 'Key is' : 'Value is'}
              value={draft.mode}
              options={MODES.map((value) => ({ value, label: MODE_LABELS[value] }))}
              onChange={(mode) => onChange(withMode(draft, mode))}
            />
          )}
          {isTyped && (schema === null || isWindowFormat(format)) && (
            <SelectField
              label="Encode as"
              value={(draft.envelope === undefined && draft.format) || TOPIC_OPTION.value}
              options={[TOPIC_OPTION, ...formatOptions]}
              onChange={(next) => {
                const nextFormat = next === TOPIC_OPTION.value ? undefined : next
                onChange({ ...draft, schema: undefined, envelope: undefined, format: nextFormat })
                close()
              }}
            />
          )}
          {isTyped && (schema !== null || canHaveSchema) && (
            <SchemaPicker
              topic={topic}
              part={part}
              schema={schema}
              onChange={(next) => onChange({ ...draft, schema: next })}
              onInsertSample={(text) => {
                onChange({ ...draft, text, source: undefined })
                close()
              }}
            />
          )}
        </div>
      )}
    </PopoverButton>
  )
}

function describeEncoding({ topic, part, draft, encoding }: FormatButtonProps): string {
  const { schema, format = 'text', habit, unknownSchema } = encoding
  if (draft.envelope !== undefined) return 'Connect envelope'
  if (isWindowFormat(format)) return formatLabel(format)
  if (schema !== null) {
    if (!('id' in schema)) return describeDirect(schema).name ?? describeDirect(schema).option
    if (schema.types) return `One of ${schema.types.length} types`
    if (schema.subject === defaultSubject(topic, part)) return `Schema v${schema.version}`
    // A long topic at the start of the subject would leave no room for the name of the type.
    const typeName = schema.subject.startsWith(`${topic}-`) ? schema.subject.slice(topic.length + 1) : ''
    return `${typeName.includes('.') ? typeName : schema.subject} v${schema.version}`
  }
  if (habit !== undefined) return habit
  if (format !== 'text' && format !== 'auto') return formatLabel(format)
  if (unknownSchema !== undefined) return UNKNOWN_SCHEMA_LABELS[unknownSchema]
  return looksLikeJson(draft.text) ? 'JSON' : 'Text'
}
