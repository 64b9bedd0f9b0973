import { FileButton } from '@mantine/core'
import { FolderOpen } from 'lucide-react'
import { useRef } from 'react'
import { plural } from '#broker/data'
import { formatFigure } from '#contract/figure'
import type { ColumnMapping, CopyPlan, ImportFormat } from '#contract/kafka/copy'
import type { Range } from '#contract/types/condition'
import { FORMAT_LABELS } from '#logic/copies/file-layout'
import { convertRange, pinTime, unpinTime } from '#logic/filter/pinned-time'
import { parseEnd, parseStart, RANGE_PRESETS } from '#logic/records/range'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import type { FileUpload } from '../../domain/copy/use-file-upload.ts'
import { TimeField } from '../../domain/values/time-field.tsx'
import { nowMs } from '../../lib/now.ts'
import { Button } from '../../ui/button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { type SectionProps, TopicFields } from './form-parts.tsx'
import { TableFields, TypeFields } from './table-fields.tsx'

/** The label of each part, and what it is without a column. */
const PARTS: readonly (readonly [keyof ColumnMapping, string, string])[] = [
  ['key', 'Key', 'No key'],
  ['value', 'Value', 'The whole row'],
  ['headers', 'Headers', 'No headers'],
  ['timestamp', 'Timestamp column', 'The current time'],
  ['partition', 'Partition column', 'By key'],
]

const START_SUGGESTIONS = RANGE_PRESETS.flatMap(({ from }) => from || [])

export function SourceSection(props: SectionProps & { readonly upload: FileUpload }) {
  const { draft, plan, onChange } = props
  const { sourceType } = draft
  const options = [
    { value: 'topic', label: 'Topic' },
    { value: 'file', label: 'File' },
    ...(draft.runId === '' ? [] : [{ value: 'sql', label: 'SQL result' } as const]),
  ] as const
  return (
    <Section
      title="From"
      aside={
        <Segmented
          label="Source"
          value={sourceType}
          options={options}
          onChange={(type) => onChange({ sourceType: type })}
        />
      }
      help={
        plan !== undefined &&
        `The source contains ${formatFigure(plan.sourceRecordCount, (count) => plural(count, sourceType === 'topic' ? 'record' : 'row'))}${sourceType === 'topic' ? ' in this range' : ''}${draft.hasUncommitted ? ', including uncommitted ones' : ''}. It is not changed.`
      }
    >
      {sourceType === 'topic' ? <TopicSourceFields {...props} /> : <FileSourceFields {...props} />}
    </Section>
  )
}

function TopicSourceFields({ draft, onChange }: SectionProps) {
  const { timeZone } = useSettings().settings
  const { records } = draft
  const range = convertRange(draft.range, unpinTime, timeZone)
  const time = { timeZone, nowMs: nowMs() }
  const changeRange = (part: Partial<Range>) =>
    onChange({ range: convertRange({ ...range, ...part }, pinTime, timeZone) })
  return (
    <>
      <TopicFields
        value={draft}
        placeholder="Choose a topic"
        onChange={(choice) => onChange({ ...choice, records: null })}
      />
      {records === null ? (
        <div className="copy-pair copy-range">
          <TimeField
            label="Start"
            time={parseStart(range.from, time)}
            value={range.from}
            placeholder="Earliest"
            suggestions={START_SUGGESTIONS}
            onChange={(from) => changeRange({ from })}
          />
          <TimeField
            label="End"
            time={parseEnd(range.to, time, range.from)}
            value={range.to}
            placeholder="Latest"
            suggestions={['1 h ago', 'today']}
            onChange={(to) => changeRange({ to })}
          />
          <TextField
            label="Partitions"
            isData
            value={draft.partitions}
            placeholder="All"
            onChange={(partitions) => onChange({ partitions })}
          />
        </div>
      ) : (
        <div className="row">
          <span className="fill">{plural(records.length, 'selected record')}</span>
          <Button isSmall onClick={() => onChange({ records: null })}>
            Copy a range instead
          </Button>
        </div>
      )}
    </>
  )
}

function FileSourceFields({
  draft,
  plan,
  fileLayout,
  upload,
  onChange,
}: SectionProps & { readonly upload: FileUpload }) {
  const { file } = draft
  const resetInput = useRef<() => void>(null)
  const isFile = draft.sourceType === 'file'
  const layout = plan?.file ?? fileLayout ?? null
  const detectedLabel =
    file.format === undefined && layout !== null ? `${FORMAT_LABELS[layout.format]} (detected)` : 'Detect'
  const formats = Object.entries(FORMAT_LABELS).map(([value, label]) => ({
    value: value as ImportFormat,
    label,
  })) // the keys are the formats
  const openFile = (chosen: File | null) => {
    resetInput.current?.() // choosing the same file again must fire a change event
    if (chosen !== null) upload.open(chosen)
  }
  return (
    <>
      {isFile && (
        <div className="copy-file">
          <TextField
            label="File"
            isData
            value={file.path}
            placeholder="Drop a file, or enter its path"
            onChange={(path) => onChange({ file: { type: 'file', path } })}
          />
          <FileButton resetRef={resetInput} onChange={openFile}>
            {(buttonProps) => (
              <Button {...buttonProps} icon={<FolderOpen size={13} />}>
                Choose…
              </Button>
            )}
          </FileButton>
        </div>
      )}
      <div className="copy-pair">
        {isFile && (
          <SelectField<ImportFormat | 'auto'>
            label="File format"
            value={file.format ?? 'auto'}
            options={[{ value: 'auto', label: detectedLabel }, ...formats]}
            onChange={(format) =>
              onChange({
                file: { type: 'file', path: file.path, format: format === 'auto' ? undefined : format },
              })
            }
          />
        )}
        {isFile && <TableFields file={file} layout={layout} onChange={onChange} />}
        {layout !== null && layout.columnNames.length > 0 && (
          <ColumnFields
            layout={layout}
            chosen={file.columns}
            onChange={(columns) => onChange({ file: { ...file, columns } })}
          />
        )}
      </div>
      {isFile && <TypeFields file={file} layout={layout} onChange={onChange} />}
    </>
  )
}

interface ColumnFieldsProps {
  readonly layout: NonNullable<CopyPlan['file']>
  readonly chosen: SectionProps['draft']['file']['columns']
  readonly onChange: (columns: ColumnFieldsProps['chosen']) => void
}

function ColumnFields({ layout, chosen, onChange }: ColumnFieldsProps) {
  return PARTS.map(([part, label, noneLabel]) => {
    const name = chosen?.[part] === undefined ? layout.columns[part] : chosen[part]
    // The prefix keeps every name apart from the choice of no column.
    const options = layout.columnNames.map((column) => ({ value: `.${column}`, label: column }))
    return (
      <SelectField
        key={part}
        label={label}
        value={name === null ? 'none' : `.${name}`}
        options={[{ value: 'none', label: noneLabel }, ...options]}
        onChange={(value) => onChange({ ...chosen, [part]: value === 'none' ? null : value.slice(1) })}
      />
    )
  })
}
