/** The embedded formats of v2, which a content type or a consumer chooses. */
import type { ConsumerRecord } from '../../../client/index.ts'
import { PayloadError } from '../../../data/index.ts'
import { readUtf8 } from '../../../data/serde/index.ts'
import { ProxyError } from '../proxy-error.ts'
import type { Dialect } from '../proxy-options.ts'
import type { SchemaStore } from '../schema-store.ts'

/** `text` comes from Strimzi's Bridge. */
export const FORMATS = ['binary', 'json', 'text', 'avro', 'jsonschema', 'protobuf'] as const
/** One of `FORMATS`. */
export type Format = (typeof FORMATS)[number]

/** Returns the content type of records in a format. */
export function typeOfFormat(format: Format): string {
  return `application/vnd.kafka.${format}.v2+json`
}

/** Returns a record as JSON text. @throws HttpError if it is not in the format. */
export async function writeRecord(
  record: ConsumerRecord,
  {
    format,
    dialect,
    schemas,
  }: { readonly format: Format; readonly dialect: Dialect; readonly schemas: SchemaStore },
): Promise<string> {
  const { topic, partition, offset, timestampMs } = record
  const write = async (part: 'key' | 'value') => {
    const bytes = record[part]
    try {
      if (bytes === null) return 'null'
      if (format === 'binary') return `"${bytes.toString('base64')}"`
      if (format === 'text') return JSON.stringify(toText(bytes))
      return format === 'json' ? checkJson(toText(bytes)) : await schemas.decode(bytes, `${topic}-${part}`)
    } catch (error) {
      if (!(error instanceof PayloadError || (error instanceof ProxyError && error.status === 422)))
        throw error
      throw new ProxyError(
        'wrongFormat',
        `The ${part} of the record at offset ${offset} of ${topic}-${partition} is not in the format ${format}. ${error.message} Seek past the record, or use a consumer with the format binary.`,
      )
    }
  }
  const headers = record.headers.map(({ key, value }) => ({ key, value: value?.toString('base64') ?? null }))
  const extras = `${headers.length > 0 ? `,"headers":${JSON.stringify(headers)}` : ''}${dialect === 'strimzi' ? `,"timestamp":${timestampMs}` : ''}`
  return `{"topic":${JSON.stringify(topic)},"key":${await write('key')},"value":${await write('value')},"partition":${partition},"offset":${offset}${extras}}`
}

function checkJson(text: string): string {
  try {
    JSON.parse(text)
    return text
  } catch {
    throw new PayloadError('It is not JSON.')
  }
}

function toText(bytes: Buffer): string {
  const text = readUtf8(bytes)
  if (text === null) throw new PayloadError('It is not UTF-8.')
  return text
}
