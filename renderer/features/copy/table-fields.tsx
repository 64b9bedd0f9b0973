/** The controls that change how the rows and columns of a file are read. */
import { useState } from 'react'
import { ENCODING_LABELS, ENCODINGS } from '#broker/data'
import { ColumnType, type FileLayout, type FileSource } from '#contract/kafka/copy'
import { Button } from '../../ui/button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import type { SectionProps } from './form-parts.tsx'

/** The types of further columns appear on request, so that a wide table does not push the target out of sight. */
const TYPES_PER_STEP = 6

const TYPE_LABELS = {
  text: 'Text',
  number: 'Number',
  boolean: 'Boolean',
  json: 'JSON',
  base64: 'Bytes as Base64',
  hex: 'Bytes as hex',
  date: 'Date',
  mixed: 'As in each row',
}

interface FieldsProps extends Pick<SectionProps, 'onChange'> {
  readonly file: FileSource
  /** Null without a plan. */
  readonly layout: FileLayout | null
}

export function TableFields({ file, layout, onChange }: FieldsProps) {
  // These choices change the names of the columns.
  const change = (choice: Partial<FileSource>) =>
    onChange({ file: { ...file, ...choice, columns: undefined, types: undefined } })
  // A plan can fail because of these choices, so their controls stay.
  const isUnknown = layout === null && file.path !== ''
  const sheet = file.sheet ?? layout?.sheet
  const detectedRow = `${layout?.headerLine === null ? 'Data' : 'Names'} (detected)`
  const chosenRow = file.hasHeader ? 'names' : 'data'
  return (
    <>
      {(file.encoding ?? layout?.encoding) !== undefined && (
        <SelectField
          label="Encoding"
          value={file.encoding ?? 'auto'}
          options={[
            {
              value: 'auto',
              label:
                !file.encoding && layout?.encoding
                  ? `${ENCODING_LABELS[layout.encoding]} (detected)`
                  : 'Detect',
            },
            ...ENCODINGS.map((value) => ({ value, label: ENCODING_LABELS[value] })),
          ]}
          onChange={(choice) => change({ encoding: choice === 'auto' ? undefined : choice })}
        />
      )}
      {sheet !== undefined && (
        <SelectField
          label="Sheet"
          value={sheet}
          options={
            layout?.sheetNames?.map((name) => ({ value: name, label: name })) ?? [
              { value: sheet, label: sheet },
              { value: '', label: 'The sheet with a table' },
            ]
          }
          onChange={(name) => change({ sheet: name || undefined })}
        />
      )}
      {(isUnknown || (file.separator ?? layout?.separator) !== undefined) && (
        <TextField
          label="Separator"
          isData
          value={file.separator ?? ''}
          placeholder={
            layout?.separator === undefined ? 'Detect' : `${layout.separator.replace('\t', '\\t')} (detected)`
          }
          onChange={(separator) => change({ separator: separator || undefined })}
        />
      )}
      {(isUnknown || (file.hasHeader ?? layout?.headerLine) !== undefined) && (
        <SelectField
          label="First row"
          value={file.hasHeader === undefined ? 'auto' : chosenRow}
          options={[
            {
              value: 'auto',
              label: file.hasHeader === undefined && layout !== null ? detectedRow : 'Detect',
            },
            { value: 'names', label: 'Names' },
            { value: 'data', label: 'Data' },
          ]}
          onChange={(choice) => change({ hasHeader: choice === 'auto' ? undefined : choice === 'names' })}
        />
      )}
      {file.secondRow !== undefined && (
        <SelectField
          label="Second row"
          value={file.secondRow}
          options={[
            { value: 'units', label: 'Units, which are skipped' },
            { value: 'names', label: 'Names' },
            { value: 'data', label: 'Data' },
          ]}
          onChange={(secondRow) => change({ secondRow })}
        />
      )}
      {file.decimalMark !== undefined && (
        <SelectField
          label="Decimal mark"
          value={file.decimalMark}
          options={[
            { value: '.', label: 'Point: 1,250.50' },
            { value: ',', label: 'Comma: 1.250,50' },
          ]}
          onChange={(decimalMark) => onChange({ file: { ...file, decimalMark } })}
        />
      )}
      {file.dateOrder !== undefined && (
        <SelectField
          label="Date order"
          value={file.dateOrder}
          options={[
            { value: 'day', label: 'Day first: 31/01/2024' },
            { value: 'month', label: 'Month first: 01/31/2024' },
          ]}
          onChange={(dateOrder) => onChange({ file: { ...file, dateOrder } })}
        />
      )}
      {file.apostrophes !== undefined && (
        <SelectField
          label="Apostrophe in '=1"
          value={file.apostrophes}
          options={[
            { value: 'remove', label: 'Remove it' },
            { value: 'keep', label: 'Keep it as data' },
          ]}
          onChange={(apostrophes) => change({ apostrophes })}
        />
      )}
    </>
  )
}

export function TypeFields({ file, layout, onChange }: FieldsProps) {
  const [visibleCount, setVisibleCount] = useState(TYPES_PER_STEP)
  const chosenTypes = file.types ?? []
  const columns = layout?.types ?? chosenTypes
  if (columns.length === 0) return null
  const choose = (name: string, type: ColumnType | 'auto') => {
    const others = chosenTypes.filter((column) => column.name !== name)
    onChange({ file: { ...file, types: type === 'auto' ? others : [...others, { name, type }] } })
  }
  return (
    <div className="copy-pair">
      {columns.slice(0, visibleCount).map(({ name, type }) => {
        const chosenType = chosenTypes.find((column) => column.name === name)?.type
        return (
          <SelectField<ColumnType | 'auto'>
            key={name}
            label={`Type of ${name}`}
            value={chosenType ?? 'auto'}
            options={[
              {
                value: 'auto',
                label: chosenType === undefined ? `${TYPE_LABELS[type]} (detected)` : 'Detect',
              },
              ...ColumnType.options.map((value) => ({ value, label: TYPE_LABELS[value] })),
            ]}
            onChange={(choice) => choose(name, choice)}
          />
        )
      })}
      {columns.length > visibleCount && (
        <Button isSmall onClick={() => setVisibleCount(visibleCount * TYPES_PER_STEP)}>
          More columns ({columns.length - visibleCount})
        </Button>
      )}
    </div>
  )
}
