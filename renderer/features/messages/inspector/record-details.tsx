/** What a record says about itself beside its key, value and headers. */
import type { ReactNode } from 'react'
import type { Payload, RecordDetail } from '#contract/kafka/messages'
import { type DecodedFormat, FORMATS, type PayloadFormat } from '#contract/payload-formats'
import { Bytes, Timestamp } from '../../../domain/values/values.tsx'
import { LinkButton } from '../../../ui/button.tsx'
import { Fold } from '../../../ui/layout/fold.tsx'
import { useFilterActions } from '../filter-actions.ts'
import { formatLabel } from '../payload-formats.ts'

export function RecordDetails({ record }: { readonly record: RecordDetail }) {
  const { value, producerId, compression, leaderEpoch } = record
  const { formats } = useFilterActions()
  const decoding = describeDecoding(value, formats.value)
  const producer = `${Number(producerId) < 0 ? 'not idempotent' : `producer ${producerId}`}${record.isTransactional ? ', transactional' : ''}`
  const schema = value.schema?.subject ? `${value.schema.subject}, version ${value.schema.version}, ` : ''
  return (
    <Fold title="Details" summary={`${schema}${compression === 'none' ? '' : `${compression}, `}${producer}`}>
      <dl>
        <PropertyRow label={record.timestampType === 'createTime' ? 'Created' : 'Appended'}>
          <Timestamp ms={record.timestampMs} form="full" />
        </PropertyRow>
        {decoding !== null && (
          <PropertyRow label="Decoded as">
            {decoding.name}. <span className="secondary">{decoding.reason}</span>
          </PropertyRow>
        )}
        <SchemaRow label="Schema" payload={value} />
        <SchemaRow label="Key schema" payload={record.key} />
        <PropertyRow label="Size">
          <Bytes value={record.sizeBytes} />
          {compression !== 'none' && <span className="muted">, {compression}</span>}
        </PropertyRow>
        <PropertyRow label="Producer">{producer}</PropertyRow>
        <PropertyRow label="Leader epoch">{leaderEpoch}</PropertyRow>
      </dl>
    </Fold>
  )
}

/** Names the format of a key or value, and offers another one that fits its bytes. */
export function FormatNote({ payload, part }: { readonly payload: Payload; readonly part: 'key' | 'value' }) {
  const { formats, setFormats } = useFilterActions()
  const { fittingFormat } = payload
  return (
    <>
      <span>{describeDecoding(payload, formats[part])?.name}</span>
      {fittingFormat !== undefined && (
        <LinkButton onClick={() => setFormats({ ...formats, [part]: fittingFormat })}>
          Read as {formatLabel(fittingFormat)}
        </LinkButton>
      )}
    </>
  )
}

function PropertyRow({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div className="record-fact">
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  )
}

/** Returns the format in which a payload was decoded, and why. Null for a payload without bytes. */
function describeDecoding(payload: Payload, format: PayloadFormat) {
  const decoding = DECODING_BY_KIND[payload.kind]
  if (decoding === null) return null
  if (format !== 'auto' && format !== 'registry')
    return {
      name: payload.undecodedReason === null ? formatLabel(format) : 'Bytes',
      reason: payload.undecodedReason,
    }
  return {
    name: decodingName(payload) ?? decoding.name,
    reason: decodingExplanation(payload) ?? decoding.reason,
  }
}

const SCHEMA_TYPE_LABELS = { AVRO: 'Avro', JSON: 'JSON with a schema', PROTOBUF: 'Protobuf' } as const

function decodingName({ schema, format, text }: Payload): string | null {
  if (schema?.type) return SCHEMA_TYPE_LABELS[schema.type]
  return format === undefined || text === null ? null : formatLabel(format)
}

function formatExplanation(format: DecodedFormat): string {
  if (format === 'connect')
    return 'The JSON contains a Kafka Connect schema. Its decimals and times are converted. Select the format “Text” to see the original.'
  return FORMATS[format].detectedBy ?? 'The name of the topic identifies the format.'
}

/**
 * Explains where the schema id was found, how the format was detected, or why decoding failed. Returns null for plain
 * text and JSON.
 */
function decodingExplanation({ undecodedReason, schema, format }: Payload): string | null {
  if (schema === undefined)
    return undecodedReason ?? (format === undefined ? null : formatExplanation(format))
  const idLocationText = schema.isInHeader ? 'A header contains' : 'The value starts with'
  const schemaIdText = `${idLocationText} the schema id ${schema.key}.`
  if (undecodedReason !== null) return `${schemaIdText} ${undecodedReason}`
  return schema.type === null
    ? schemaIdText
    : `${schemaIdText} This schema is registered with the type ${schema.type}.`
}

/** Shows the subject, version and id of the payload's schema, if it has one. */
function SchemaRow({ label, payload: { schema } }: { readonly label: string; readonly payload: Payload }) {
  if (schema === undefined) return null
  const { key, subject, version, message } = schema
  return (
    <PropertyRow label={label}>
      {subject !== null && `${subject}, version ${version}, `}
      id {key}
      {message !== null && <span className="muted">, {message}</span>}
    </PropertyRow>
  )
}

const DECODING_BY_KIND = {
  null: null,
  empty: null,
  json: { name: 'JSON', reason: 'The bytes are UTF-8 text, and the text is valid JSON.' },
  text: { name: 'Text', reason: 'The bytes are UTF-8 text. The text is not JSON.' },
  binary: { name: 'Bytes', reason: 'The bytes are not text.' },
} as const
