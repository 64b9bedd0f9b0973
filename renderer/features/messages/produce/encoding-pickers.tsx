import { PopoverButton } from '../../../ui/popover-button.tsx'
import { SelectField } from '../../../ui/select-field.tsx'
import { formatLabel, isWindowFormat, listFormatOptions } from '../payload-formats.ts'
import type { DraftEncoding, PayloadDraft } from './draft.ts'
import { type SchemaPart, usePayloadEncoding } from './payload-schema.ts'
import { SchemaPicker } from './schema-picker.tsx'

export interface EncodingPickersProps {
  readonly topic: string
  readonly part: SchemaPart
  readonly draft: PayloadDraft
  readonly encoding: DraftEncoding
  readonly onChange: (draft: PayloadDraft) => void
}

const TOPIC_OPTION = { value: 'topic', label: 'As the topic shows it' } as const

/** Shows how the text of a key or value is encoded, and lets the user change it. Plain text needs no format button. */
export function EncodingPickers({ topic, part, draft, encoding, onChange }: EncodingPickersProps) {
  const { schema, format, habit } = encoding
  const topicFormat = usePayloadEncoding(topic, part, { mode: 'text' }).encoding.format
  const isPlain = (format ?? 'text') === 'text'
  const showsFormat =
    isWindowFormat(format) ||
    draft.envelope !== undefined ||
    (schema === null && !(isPlain && (topicFormat ?? 'text') === 'text'))
  const formatOptions = listFormatOptions(part).filter(
    ({ value }) => value !== 'auto' && value !== 'registry' && value !== 'avro-container',
  )
  return (
    <>
      {showsFormat && format !== undefined && (
        <PopoverButton
          label={habit ?? (draft.envelope === undefined ? formatLabel(format) : 'Connect envelope')}
          panelLabel={`Format of the ${part}`}
          title={`Format of the ${part}`}
          width={260}
        >
          {(close) => (
            // Focus the popover, because focusing the field would open its dropdown.
            <div className="schema-picker" data-autofocus tabIndex={-1}>
              <SelectField
                label="Encode as"
                value={(draft.envelope === undefined && draft.format) || TOPIC_OPTION.value}
                options={[TOPIC_OPTION, ...formatOptions]}
                onChange={(next) => {
                  onChange({
                    ...draft,
                    schema: undefined,
                    envelope: undefined,
                    format: next === TOPIC_OPTION.value ? undefined : next,
                  })
                  close()
                }}
              />
            </div>
          )}
        </PopoverButton>
      )}
      {(schema !== null ||
        (part === 'value' && (isPlain || format === 'auto') && draft.envelope === undefined)) && (
        <SchemaPicker
          topic={topic}
          part={part}
          schema={schema}
          unknownSchema={encoding.unknownSchema}
          onChange={(next) => onChange({ ...draft, schema: next })}
          onInsertSample={(text) => onChange({ ...draft, text })}
        />
      )}
    </>
  )
}
