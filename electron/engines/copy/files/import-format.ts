/** Chooses the format in which an import writes the text of a file. */
import { CHARACTER_SET_CODECS, chooseAvroType, isInternalFormat, isJson, readText } from '#broker/data/serde'
import type { TopicTarget } from '#contract/kafka/copy'
import { describeFormat, type PayloadFormat } from '#contract/payload-formats'
import { decodeAs, isUtf8, openOwnCodec, type PayloadPart } from '../../decode/index.ts'
import { type TextEncoding, tryEncodeText } from '../../write/index.ts'
import { BadRecordError } from '../source-record.ts'
import type { Cell } from './file-rows.ts'
import { fitSchema, type TargetSchema } from './fit-schema.ts'

export interface ImportFormat {
  readonly format: Exclude<PayloadFormat, 'auto' | 'registry'>
  /** True if the user has selected the format for the topic, and not for this import. */
  readonly isOfTopic: boolean
}

/** Returns null if the subject and the records of the topic decide. */
export function chooseImportFormat(target: TopicTarget, part: PayloadPart): ImportFormat | null {
  const ownFormat = target.textParts?.includes(part) ? 'text' : target.formats?.[part]
  const followsTopic = target.schemas === 'map' && (part === 'key' || target.subject === undefined)
  const format = ownFormat ?? (followsTopic ? target.topicFormats?.[part] : undefined) ?? 'auto'
  return format === 'auto' || format === 'registry' ? null : { format, isOfTopic: ownFormat === undefined }
}

/**
 * True if the text of an exported record already is its payload, and not what a format shows for it. Such a record arrives
 * with its bytes, whichever format the user has selected to look at the topic.
 */
export function isPayload(bytes: Buffer, { format, isOfTopic }: ImportFormat): boolean {
  if (!isOfTopic) return false
  const text = bytes.toString()
  if (format === 'hex' || (format === 'xml' && !isJson(text))) return true
  if (isJson(text) || isUtf8(format) || isInternalFormat(format)) return false
  if (typeof format === 'string' && format in CHARACTER_SET_CODECS) return typeof readText(bytes) !== 'string'
  return 'text' in decodeAs(bytes, format)
}

const avroTypes = new WeakMap<object, TargetSchema['avroType']>()

interface Row {
  readonly part: PayloadPart
  readonly cell: Cell
  /** For the key inside a windowed key. */
  readonly schema: TextEncoding['schema']
}

/** @throws BadRecordError. */
export function encodeInFormat(
  text: string,
  { format, isOfTopic }: ImportFormat,
  { part, cell, schema }: Row,
): Buffer {
  const refuse = (reason: string) =>
    new BadRecordError(
      `The ${part} cannot be written as ${describeFormat(format)}${isOfTopic ? ', the format that is selected for the topic' : ''}${reason} --${part}-format chooses another format.`,
    )
  if (typeof format === 'string' || 'source' in format) {
    const result = tryEncodeText(
      text,
      typeof format === 'string' ? { format, schema } : { schema: { codec: openOwnCodec(format), id: null } },
    )
    if (Buffer.isBuffer(result)) return result
    throw refuse(`. ${result.message}`)
  }
  if ('avroFiles' in format && format.container === undefined && !avroTypes.has(format))
    avroTypes.set(format, chooseAvroType(format.avroFiles, format.message).type)
  const result = fitSchema(text, cell, {
    id: null,
    codec: openOwnCodec(format),
    avroType: avroTypes.get(format) ?? null,
  })
  if (typeof result === 'string') throw refuse(`, ${result}`)
  return result
}
