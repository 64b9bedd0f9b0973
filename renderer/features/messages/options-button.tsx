import { useState } from 'react'
import { DEFAULT_VIEW, type MessagesView } from '#contract/app/views'
import { AUTOMATIC_FORMATS, type PayloadFormat } from '#contract/payload-formats'
import { formatPartitions, parsePartitions } from '#logic/records/partition-text'
import { PartitionPicker } from '../../domain/topics/partition-picker.tsx'
import { Button } from '../../ui/button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { PopoverButton } from '../../ui/popover-button.tsx'
import { DecoderDialog } from './decoder-dialog.tsx'
import { listFormatOptions } from './payload-formats.ts'
import { SchemaFilesDialog, type SchemaKind } from './schema-files-dialog.tsx'
import type { TopicFormats } from './use-topic-formats.ts'

const OPTION_NAMES = ['order', 'partitions', 'hasUncommitted', 'keyPartitioner'] as const
type Options = Pick<MessagesView, (typeof OPTION_NAMES)[number]>

const RECORD_PARTS = ['key', 'value'] as const
type RecordPart = (typeof RECORD_PARTS)[number]

type FileKind = SchemaKind | 'decoder'

const PARTITIONERS = [
  { value: 'auto', label: 'Detect from the records' },
  { value: 'murmur2', label: 'Java clients (murmur2)' },
  { value: 'crc32', label: 'librdkafka (CRC-32)' },
  { value: 'any', label: 'Unknown' },
] as const

export interface OptionsButtonProps extends TopicFormats {
  /** Null for several topics, which keep their own formats. */
  readonly topic: string | null
  readonly view: MessagesView
  readonly partitionCount: number
  readonly onChange: (change: Partial<Options>) => void
}

/**
 * Button that opens the less common options of the message browser. Its label shows how many options differ from their
 * defaults.
 */
export function OptionsButton(props: OptionsButtonProps) {
  const { topic, view, partitionCount, onChange, formats, setFormats } = props
  const changedFormats = Object.values(formats).filter((format) => format !== 'auto')
  const changedOptions = OPTION_NAMES.filter((name) => view[name] !== DEFAULT_VIEW[name])
  const changedCount = changedOptions.length + changedFormats.length
  const label = changedCount === 0 ? 'Options' : `Options ${changedCount}`
  const [dialog, setDialog] = useState<{ part: RecordPart; kind: FileKind } | null>(null)
  const toDialogProps = (part: RecordPart) => ({
    part,
    format: formats[part],
    onChange: (format: PayloadFormat) => setFormats({ ...formats, [part]: format }),
    onClose: () => setDialog(null),
  })
  return (
    <>
      <PopoverButton label={label} panelLabel="Options" width={300}>
        {(close) => (
          <div className="options-panel">
            <OptionRow label="Order">
              <Segmented
                label="Order"
                value={view.order}
                options={[
                  { value: 'newest', label: 'Newest first' },
                  { value: 'oldest', label: 'Oldest first' },
                ]}
                onChange={(order) => onChange({ order })}
              />
            </OptionRow>
            <OptionRow label="Partitions">
              <PartitionPicker
                partitionCount={partitionCount}
                selected={parsePartitions(view.partitions, partitionCount) ?? []}
                onChange={(partitions) => onChange({ partitions: formatPartitions(partitions) })}
              />
            </OptionRow>
            {topic === null && (
              <p className="muted">Each topic uses the formats that you chose on its own page.</p>
            )}
            {topic !== null &&
              RECORD_PARTS.map((part) => (
                <FormatField
                  key={part}
                  part={part}
                  format={formats[part]}
                  onChange={(format) => setFormats({ ...formats, [part]: format })}
                  onChooseFiles={(kind) => {
                    close()
                    setDialog({ part, kind })
                  }}
                />
              ))}
            <Switch
              label="Show uncommitted records"
              help="Includes records of open and aborted transactions."
              isChecked={view.hasUncommitted}
              onChange={(hasUncommitted) => onChange({ hasUncommitted })}
            />
            {topic !== null && (
              <SelectField
                label="Partition of a key"
                help="In a large topic, a search for a key reads the partition of that key first, and then the others."
                value={view.keyPartitioner}
                options={PARTITIONERS}
                onChange={(keyPartitioner) => onChange({ keyPartitioner })}
              />
            )}
            {changedCount > 0 && (
              <Button
                isSmall
                variant="quiet"
                onClick={() => {
                  onChange(Object.fromEntries(OPTION_NAMES.map((name) => [name, DEFAULT_VIEW[name]])))
                  setFormats(AUTOMATIC_FORMATS)
                }}
              >
                Reset options
              </Button>
            )}
          </div>
        )}
      </PopoverButton>
      {dialog?.kind === 'decoder' && topic !== null && (
        <DecoderDialog topic={topic} {...toDialogProps(dialog.part)} />
      )}
      {dialog !== null && dialog.kind !== 'decoder' && (
        <SchemaFilesDialog kind={dialog.kind} {...toDialogProps(dialog.part)} />
      )}
    </>
  )
}

interface FormatFieldProps {
  readonly part: RecordPart
  readonly format: PayloadFormat
  readonly onChange: (format: PayloadFormat) => void
  readonly onChooseFiles: (kind: FileKind) => void
}

function FormatField({ part, format, onChange, onChooseFiles }: FormatFieldProps) {
  const selected = typeof format === 'string' ? format : kindOf(format)
  const namedOptions = listFormatOptions(part)
  const ownIndex = namedOptions.findIndex(({ value }) => value === 'avro-container')
  const options = [
    ...namedOptions.slice(0, ownIndex),
    { value: 'protobuf', label: 'Protobuf (.proto, descriptor set)' } as const,
    { value: 'decoder', label: 'Your decoder (JavaScript)' } as const,
    { value: 'avro', label: 'Avro (.avsc, subject)' } as const,
    ...namedOptions.slice(ownIndex),
  ]
  return (
    <div>
      <SelectField
        label={`Decode ${part}s as`}
        value={selected}
        options={options}
        onChange={(next) =>
          next === 'protobuf' || next === 'avro' || next === 'decoder' ? onChooseFiles(next) : onChange(next)
        }
      />
      {typeof format === 'object' && (
        <Button isSmall variant="quiet" onClick={() => onChooseFiles(kindOf(format))}>
          {selected === 'decoder' ? 'Edit decoder…' : 'Change schema…'}
        </Button>
      )}
    </div>
  )
}

function kindOf(format: Exclude<PayloadFormat, string>): FileKind {
  if ('files' in format) return 'protobuf'
  return 'avroFiles' in format ? 'avro' : 'decoder'
}

function OptionRow({ label, children }: { readonly label: string; readonly children: React.ReactNode }) {
  return (
    <div className="option-row">
      <span>{label}</span>
      {children}
    </div>
  )
}
